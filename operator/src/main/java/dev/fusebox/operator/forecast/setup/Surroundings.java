package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Weakness;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
