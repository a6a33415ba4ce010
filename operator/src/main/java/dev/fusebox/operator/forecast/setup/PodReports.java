package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Sums up what a group's agents and supervisors have reported about their own configuration. A pod may have no
 * supervisor. The forecast of what a fault would do promises a restart or a save only once these reports show that the
 * pods can do it. Pure.
 *
 * @param started whether at least one pod has reported: its agent has connected, and so has its supervisor if it has
 *     one
 * @param complete whether every pod has a supervisor that has reported its options
 * @param watchesRanks whether some supervisor has {@code --watch-ranks}, which detects hung PyTorch ranks.
 *     {@link ObservedWork} says whether that really covers the job
 * @param saveMillis the shortest {@code --save-within}, which is a program's time to save before a planned stop; 0
 *     unless every supervisor has reported one
 * @param restarts false if some supervisor has {@code --restarts=0}. For a pod that has not reported its options, the
 *     pod's spec is read instead
 * @param ignored the options in the annotation {@code fusebox.dev/run-options} that were not applied, each with its
 *     reason, as text for users; empty if all were. When the pods' texts differ, one of them stands for all
 * @param checksPassed whether the health check that the spec sets in {@code detection.application}, and that each agent
 *     runs against its pod's application, has passed in every pod
 * @param readAnswers false if some agent is of 0.6.0, which makes a bare connection for every {@code tcpSocket}
 */
public record PodReports(
        boolean started,
        boolean complete,
        boolean watchesRanks,
        int saveMillis,
        boolean restarts,
        String ignored,
        boolean checksPassed,
        boolean readAnswers) {
    private static final Pattern ONLY_CONNECTS = Pattern.compile("v?0\\.6(\\D.*)?");

    /** Returns whether a hang fails the check. The kernel accepts a bare connection for a server that hangs. */
    public boolean seeHangsBy(ApplicationCheck check) {
        return !check.hasTcpPort() || (check.getTcpExpectCount() > 0 && readAnswers);
    }

    /** Reads the latest reports of the pods. Linear in their number. */
    public static PodReports of(List<PodFact> pods, AgentStates agents, String group) {
        List<SupervisorOptions> stated = new ArrayList<>();
        List<PodFact> unstated = new ArrayList<>();
        for (PodFact pod : pods) {
            List<SupervisorReport> reports =
                    agents.supervisors(pod.uid()).of(group).toList();
            if (reports.isEmpty() || !reports.stream().allMatch(SupervisorReport::hasOptions)) {
                unstated.add(pod);
            } else {
                reports.forEach(report -> stated.add(report.getOptions()));
            }
        }
        return new PodReports(
                pods.stream()
                        .anyMatch(pod -> agents.version(pod.uid()).isPresent()
                                && agents.supervisors(pod.uid()).state(pod, group) != Supervisor.EXPECTED),
                unstated.isEmpty(),
                stated.stream().anyMatch(SupervisorOptions::getWatchRanks),
                unstated.isEmpty()
                        ? stated.stream()
                                .mapToInt(SupervisorOptions::getSaveWithinMilliseconds)
                                .min()
                                .orElse(0)
                        : 0,
                stated.stream().allMatch(SupervisorOptions::getRestarts)
                        && unstated.stream()
                                .allMatch(pod -> pod.command().options().restarts()),
                stated.stream()
                        .map(SupervisorOptions::getIgnored)
                        .max(Comparator.naturalOrder())
                        .orElse(""),
                pods.stream().allMatch(pod -> agents.supervisors(pod.uid()).checksPassed()),
                pods.stream()
                        .flatMap(pod -> agents.version(pod.uid()).stream())
                        .noneMatch(ONLY_CONNECTS.asMatchPredicate()));
    }
}
