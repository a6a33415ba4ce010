package dev.fusebox.operator.forecast;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What a group's supervisors and agents have said about themselves. Pure.
 *
 * @param started whether some agent has connected, and awaits no first report of a supervisor
 * @param complete whether every supervisor has stated its options
 * @param watchesRanks whether some supervisor has {@code --watch-ranks}; the ranks' own reports show whether that is enough
 * @param saveMillis the shortest {@code --save-within}; 0 unless all have stated one
 * @param restarts false if some supervisor has {@code --restarts=0}
 * @param ignored the options that a supervisor has left out, with the reasons
 * @param checksPassed whether the application checks have passed in all pods
 */
record Reported(
        boolean started,
        boolean complete,
        boolean watchesRanks,
        int saveMillis,
        boolean restarts,
        String ignored,
        boolean checksPassed) {

    /** Linear in the pods. */
    static Reported of(List<PodFact> pods, AgentStates agents, String group) {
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
        return new Reported(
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
                pods.stream().allMatch(pod -> agents.supervisors(pod.uid()).checksPassed()));
    }
}
