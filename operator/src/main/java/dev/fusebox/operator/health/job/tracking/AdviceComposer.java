package dev.fusebox.operator.health.job.tracking;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.job.recovery.Actions;
import dev.fusebox.operator.health.job.recovery.Exits;
import dev.fusebox.operator.health.job.recovery.Observation;
import dev.fusebox.operator.health.job.recovery.WorkloadLimits;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Composes the {@link RunAdvice} for each pod whose command the label {@code fusebox.dev/run} has put under a
 * supervisor. Such a command is called wrapped. The message tells the supervisor how its workload ends and retries.
 * When the rules for recovery have decided on an action for the pod, such as to exit, the message also carries that
 * action.
 */
final class AdviceComposer {
    /**
     * A supervisor that waits for a restart exits by itself once its pod has lacked the operator this long. It is NCCL's default
     * timeout, after which the job would have failed without Fusebox.
     */
    private static final int WITHOUT_OPERATOR_SECONDS = 600;

    /** It exits this soon if its workload then gets new pods, and these can start without the operator. */
    private static final int BEFORE_NEW_POD_SECONDS = 120;

    private AdviceComposer() {}

    /** Returns the messages by pod UID. */
    static Map<String, RunAdvice> compose(Observation seen, Actions actions, AgentStates agents) {
        List<PodFact> wrapped = seen.commands().wrappedPods();
        if (wrapped.isEmpty()) {
            return Map.of();
        }
        GroupSpec spec = seen.spec();
        // No supervisor exits by itself while the group waits for a person. Nor does one if the user has written
        // fusebox-run into some pod's command, because that supervisor gets no advice and would wait on alone.
        boolean exitsWithoutOperator = spec.reformsAutomatically()
                && spec.remediation().pauseRequests().isEmpty()
                && seen.pods().selected().stream()
                                .filter(pod -> pod.command().supervised())
                                .count()
                        == wrapped.size();
        // When the operator can end the job by making all commands exit, it alone counts failures, because a supervisor
        // sees neither whether the job has got further, nor the failures of earlier pods.
        boolean operatorCounts = seen.commands().canBeHandedOver();
        // A supervisor whose command has finished waits for the other members, but they may be waiting for the pod of
        // rank 0 to end. So it is told when no other pod runs a training process (rank) that Fusebox watches, and the
        // supervisor of rank 0 can then stop waiting.
        boolean noRankWorks = seen.epoch().fuse() == Fuse.INTACT
                && wrapped.stream().noneMatch(pod -> mayRunWatchedRank(pod, spec.key(), agents));
        boolean newPodsStart =
                WorkloadLimits.affordsNewPods(wrapped, false) && seen.commands().allStartAlone();
        boolean restartAlone = wrapped.stream()
                .allMatch(pod -> pod.mayRestartAlone() && pod.command().rules().size() > 0);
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
                                .setUnheardSeconds(newPodsStart ? BEFORE_NEW_POD_SECONDS : WITHOUT_OPERATOR_SECONDS)
                                .setRestartsAlone(restartAlone)
                                .setNoRankWorks(noRankWorks && agents.hasFinished(pod, spec.key()))
                                .build()));
    }

    private static boolean mayRunWatchedRank(PodFact pod, String group, AgentStates agents) {
        return !agents.hasFinished(pod, group)
                && agents.supervisors(pod.uid()).of(group).noneMatch(SupervisorReport::getNoWatchedRank);
    }
}
