package dev.fusebox.operator.hub;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.forecast.ProtectionTracker;
import dev.fusebox.operator.forecast.setup.Surroundings;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.repair.RepairPlanner;
import dev.fusebox.operator.rules.Grants;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives each group's {@link ProtectionTracker} what it needs to know beyond the group. Not thread-safe. */
final class Forecasts {
    private static final int MAX_GROUPS = 10_000;

    private final ClusterFacts facts;
    private final AgentStates agentStates;
    private final Grants grants;
    private final RepairPlanner planner;

    /** By the UID of a created group. They can arrive before the group does. */
    private final Map<String, List<WorkloadGap>> gaps = new BoundedMap<>(MAX_GROUPS);

    private final Map<String, HubInput.BudgetsRead> budgets = new BoundedMap<>(MAX_GROUPS);

    Forecasts(ClusterFacts facts, AgentStates agentStates, Grants grants, RepairPlanner planner) {
        this.facts = facts;
        this.agentStates = agentStates;
        this.grants = grants;
        this.planner = planner;
    }

    /** Stores the gaps of the group with that UID. Returns whether they changed. */
    boolean gapsRead(String uid, List<WorkloadGap> read) {
        boolean changed = !read.equals(gaps.getOrDefault(uid, List.of()));
        if (changed) {
            gaps.put(uid, read);
        }
        return changed;
    }

    /** Stores the budgets for a group. Returns whether they changed. */
    boolean budgetsRead(HubInput.BudgetsRead read) {
        return !read.equals(budgets.put(read.uid(), read));
    }

    void groupDeleted(String uid) {
        budgets.remove(uid);
        gaps.remove(uid);
    }

    Protection update(ManagedGroup group, GroupState state) {
        GroupSpec spec = group.spec();
        Optional<HubInput.BudgetsRead> read = Optional.ofNullable(budgets.get(spec.uid()));
        Surroundings surroundings = new Surroundings(
                facts,
                agentStates,
                grants,
                planner.forbidden(spec),
                gaps.getOrDefault(spec.uid(), List.of()),
                read.flatMap(HubInput.BudgetsRead::budgets));
        Protection protection = group.protection().update(spec, state, surroundings);
        // The first read comes within seconds. A new leader leaves the stored forecast alone until then.
        boolean awaitsBudgets = read.isEmpty() && spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE;
        return awaitsBudgets ? protection.withoutForecasts() : protection;
    }
}
