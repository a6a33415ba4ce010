package dev.fusebox.operator.forecast;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.forecast.job.JobForecaster;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.ObservedWork;
import dev.fusebox.operator.forecast.setup.Surroundings;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.Weakness;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps one group's {@link Protection} up to date. That is the part of the status which tells users what each kind of
 * fault would do to their job, and which settings weaken its protection.
 *
 * <p>The forecast should describe the healthy job, and not change while a failure makes pods come and go. So once the
 * group has been at rest (running, with at least {@code minMembers} pods and no suspected failure), its pods are read
 * only in that state. Changes of the spec, and of the operator's rights, apply at any time. Not thread-safe.
 */
public final class ProtectionTracker {
    /** The most versions of agents that the status lists. */
    private static final int MAX_VERSIONS = 8;

    private static final List<Protection.Forecast> WITH_OLD_AGENTS = Stream.of(Protection.Fault.values())
            .map(fault -> Consequence.unknown(
                            "An agent is older than 0.6.0. Fusebox repairs nothing, so the controller decides.",
                            "Replace the pods that the condition Stalled names.")
                    .of(fault, JobForecaster.UNKNOWN))
            .toList();

    private Optional<GroupSetUp> setUp = Optional.empty();
    private boolean hasRested;
    private ObservedWork work = ObservedWork.NOTHING;
    private List<String> versions = List.of();
    /** The inputs of the last forecast. It is computed again only when they change. */
    private Optional<GroupForecast> inputs = Optional.empty();

    private List<Protection.Forecast> forecasts = List.of();
    private List<Protection.BlockedRepair> blockedRepairs = List.of();

    /** Records what the agents see of the job's work. Returns whether the forecast may change. */
    public boolean progressReported(ProgressReport report) {
        ObservedWork before = work;
        work = before.after(report);
        return !work.equals(before);
    }

    /** Returns the protection after an evaluation. Linear in the group's pods. */
    public Protection update(GroupSpec spec, GroupState state, Surroundings around) {
        boolean rests = state.atRest() && state.selected().size() >= spec.minMembers();
        if (rests || (!hasRested && !state.selected().isEmpty())) {
            hasRested = rests;
            setUp = Optional.of(GroupSetUp.of(spec, state, around));
            versions = versions(state, around.agents());
        }
        setUp.ifPresent(known -> forecast(spec, state, known, around));
        return setUp.map(known -> new Protection(
                        known.containers(),
                        versions,
                        state.remediation().hasOldAgents() ? WITH_OLD_AGENTS : forecasts,
                        blockedRepairs,
                        gaps(spec, known),
                        weaknesses(spec, known),
                        known.reports().watchesRanks() || work.ranks(),
                        known.reports().ignored()))
                .orElse(Protection.UNKNOWN);
    }

    /**
     * Returns the versions of the group's agents. While some agent has not reported its version, the versions known
     * before stay in the list, because that agent may still have one of them.
     */
    private List<String> versions(GroupState state, AgentStates agents) {
        List<Optional<String>> named = state.selected().stream()
                .filter(PodFact::injected)
                .map(pod -> agents.version(pod.uid()))
                .distinct()
                .toList();
        Stream<String> earlier = named.contains(Optional.<String>empty()) ? versions.stream() : Stream.empty();
        return Stream.concat(earlier, named.stream().flatMap(Optional::stream))
                .distinct()
                .sorted()
                .limit(MAX_VERSIONS)
                .toList();
    }

    private void forecast(GroupSpec spec, GroupState state, GroupSetUp known, Surroundings around) {
        // The rules for repairs are asked about a failure of the weakest pod, which is the hardest to repair. The nodes
        // of the group other than its own are counted, because their members could confirm that failure.
        Rehearsal rules = new Rehearsal(
                spec,
                known.weakest(),
                known.node(),
                known.nodes() - 1,
                known.hasWorkers(),
                around.grants(),
                around.forbidden(),
                state.remediation().against().contains(Reason.BUDGET_EXHAUSTED));

        GroupForecast current = new GroupForecast(spec, known, rules, work);
        if (inputs.filter(current::equals).isEmpty()) {
            inputs = Optional.of(current);
            forecasts = current.all();
            blockedRepairs = current.blockedRepairs();
        }
    }

    /**
     * Returns the gaps that the status reports, which are settings of the workload that defeat its protection. When a
     * group does not ask for {@code remediation.replace}, settings that only hinder the replacement of pods are left
     * out. The forecast still takes them into account.
     */
    private static List<WorkloadGap> gaps(GroupSpec spec, GroupSetUp known) {
        return Stream.concat(known.gaps().stream(), known.evictions().refusal().stream())
                .filter(gap -> spec.remediation().replace() || gap.kind() == WorkloadGap.Kind.READINESS_NOT_APPLIED)
                .toList();
    }

    private static Set<Weakness> weaknesses(GroupSpec spec, GroupSetUp known) {
        boolean replace = spec.remediation().replace();
        return Stream.of(Weakness.values())
                .filter(weakness -> switch (weakness) {
                    case PARTLY_WRAPPED -> known.wrapping() == GroupSetUp.Wrapping.SOME;
                    case REPLACES_WITHOUT_WRAPPER ->
                        replace
                                && known.wrapping() == GroupSetUp.Wrapping.NONE
                                && !known.has(WorkloadGap.Kind.NO_RETRY)
                                && !known.isReplaceable(spec);
                    case REPLACES_WITHOUT_CONTROLLER ->
                        replace && !known.weakest().owner().present();
                    case NO_RESTART_RULE ->
                        known.isSupervised()
                                && spec.asksForRestartsInPlace()
                                && !known.weakest().restartsInPlace();
                })
                .collect(Collectors.toUnmodifiableSet());
    }
}
