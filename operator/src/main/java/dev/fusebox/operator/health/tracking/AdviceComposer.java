package dev.fusebox.operator.health.tracking;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.recovery.Actions;
import dev.fusebox.operator.health.recovery.Exits;
import dev.fusebox.operator.health.recovery.Observation;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.Unattended;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Composes the {@link RunAdvice} for each command that the label {@code fusebox.dev/run} wraps. That message tells the
 * pod's supervisor how its workload ends and retries, and carries the recovery table's order for the command, if there
 * is one.
 */
final class AdviceComposer {
    /** NCCL's default timeout. A command that has lost the operator for this long would have failed without Fusebox. */
    private static final int WITHOUT_OPERATOR_SECONDS = 600;

    private AdviceComposer() {}

    /** Returns the messages by pod UID. */
    static Map<String, RunAdvice> compose(Observation seen, Actions actions, AgentStates agents) {
        List<PodFact> wrapped = seen.commands().wrappedPods();
        if (wrapped.isEmpty()) {
            return Map.of();
        }
        GroupSpec spec = seen.spec();
        // When a person has paused the group, or a hand-written supervisor would stay behind, no command exits by
        // itself.
        boolean exitsWithoutOperator = spec.reformsAutomatically()
                && spec.remediation().pauseRequests().isEmpty()
                && seen.pods().selected().stream()
                                .filter(pod -> pod.command().supervised())
                                .count()
                        == wrapped.size();
        // When the table can hand the job over, it alone counts failures, because a supervisor sees neither whether the
        // job has got further, nor the failures of earlier pods.
        boolean operatorCounts = seen.commands().canBeHandedOver();
        boolean noRankWorks = seen.epoch().fuse() == Fuse.INTACT
                && wrapped.stream().noneMatch(pod -> mayRunWatchedRank(pod, spec.key(), agents));
        return wrapped.stream()
                .collect(Collectors.toMap(
                        PodFact::uid,
                        pod -> actions.commands().getOrDefault(pod.uid(), RunAdvice.getDefaultInstance()).toBuilder()
                                .setEndsAlone(pod.command().rules().endsAlone())
                                .setFailWithRank(spec.remediation().unattended() == Unattended.ACTIVE)
                                .setOperatorCounts(operatorCounts)
                                .setServes(spec.groupReadiness())
                                .setMayShrink(spec.minMembers()
                                        < pod.command().rules().size())
                                .setUnheardExitCode(exitsWithoutOperator ? Exits.neutralCode(pod) : 0)
                                .setUnheardSeconds(WITHOUT_OPERATOR_SECONDS)
                                .setNoRankWorks(noRankWorks && agents.hasFinished(pod, spec.key()))
                                .build()));
    }

    private static boolean mayRunWatchedRank(PodFact pod, String group, AgentStates agents) {
        return !agents.hasFinished(pod, group)
                && agents.supervisors(pod.uid()).of(group).noneMatch(SupervisorReport::getNoWatchedRank);
    }
}
