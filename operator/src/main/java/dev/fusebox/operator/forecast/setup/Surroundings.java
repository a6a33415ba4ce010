package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the forecast needs to know beyond the group's own spec and state.
 *
 * @param grants what the administrator allows the groups of each namespace to do
 * @param forbidden the actions for which the operator lacks a right in this group
 * @param gaps the settings of the workload that defeat its protection; known only for a group created from a label
 * @param budgets the PodDisruptionBudgets of the group's namespace; empty if they were not read
 */
public record Surroundings(
        ClusterFacts facts,
        AgentStates agents,
        Grants grants,
        Set<Action.Kind> forbidden,
        List<WorkloadGap> gaps,
        Optional<List<DisruptionBudget>> budgets) {}
