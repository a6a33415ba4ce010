package dev.fusebox.operator.health.input;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one agent has reported about the supervisors in its pod.
 *
 * @param supported whether agent and supervisors are of a release that reports
 * @param current whether the reports are from the agent's current session; a restarted agent knows of no supervisor
 * @param checksPassed whether the pod has application checks, and each has passed
 * @param checksPending whether one of them has not; agents before 0.6.0 do not say
 * @param answersLate whether the application misses a check only because it is slow; likewise
 * @param lastPass when a check that fails or is pending is last known to have passed, by the node's clock; likewise
 */
public record ReportedSupervisors(
        boolean supported,
        boolean current,
        List<SupervisorReport> reports,
        boolean checksPassed,
        boolean checksPending,
        boolean answersLate,
        Optional<Instant> lastPass) {
    static final ReportedSupervisors UNSUPPORTED =
            new ReportedSupervisors(false, false, List.of(), false, false, false, Optional.empty());

    /** Returns the state after a further message of the agent. */
    ReportedSupervisors with(SupervisorReports latest) {
        boolean reported = latest.getReportsCount() > 0;
        boolean earlier = !reported && latest.getEarlierRelease();
        return new ReportedSupervisors(
                !earlier,
                reported,
                reported || earlier ? latest.getReportsList() : reports,
                latest.getChecksPassed(),
                latest.getChecksPending(),
                latest.getAnswersLate(),
                Optional.of(latest.getLastPassUnixMilliseconds())
                        .filter(at -> at > 0)
                        .map(Instant::ofEpochMilli));
    }

    public Supervisor state(PodFact pod, String group) {
        if (!supported) {
            return Supervisor.NONE;
        }
        if (reports.isEmpty()) {
            return pod.command().supervised() ? Supervisor.EXPECTED : Supervisor.NONE;
        }
        Supervisor reported = of(group)
                .map(ReportedSupervisors::state)
                .min(Comparator.naturalOrder())
                .orElse(Supervisor.NONE);
        return current || reported == Supervisor.NONE ? reported : Supervisor.EXPECTED;
    }

    /** Returns whether the agent's current session says that a command of the group runs. */
    public boolean isRunning(String group) {
        return current && of(group).anyMatch(report -> state(report) == Supervisor.RUNNING);
    }

    /** Returns whether the pod's command is under fusebox-run. A script may call that, which only the reports show. */
    public boolean supervise(PodFact pod, String group) {
        return pod.command().supervised()
                || (!pod.command().aside() && of(group).findAny().isPresent());
    }

    /** Returns the reports of the supervisors of the group with that key. */
    public Stream<SupervisorReport> of(String group) {
        return reports.stream()
                .filter(report -> report.getGroup().isEmpty()
                        || group.equals(report.getGroup())
                        || group.endsWith("/" + report.getGroup()));
    }

    private static Supervisor state(SupervisorReport report) {
        return switch (report.getState()) {
            case RUNNING, UNRECOGNIZED -> Supervisor.RUNNING;
            case PAUSED -> Supervisor.PAUSED;
            case WAITING -> Supervisor.WAITING;
            case ENDED -> Supervisor.ENDED;
        };
    }
}
