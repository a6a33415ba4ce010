package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one pod's agent has reported about the pod's supervisors and application checks. The operator needs a
 * supervisor's state to know when a job may restart. An application check is a health check that the agent runs against
 * the application.
 *
 * @param reporting false if the agent has never connected, or the command has stepped aside and has no supervisor
 * @param current whether the reports come from the agent's current process; a restarted agent knows of no supervisor
 *     until that reports again
 * @param reports one for each supervisor in the pod
 * @param checksPassed whether the pod has application checks, and each has passed
 * @param checksPending whether one of the checks has yet to pass
 * @param answersLate whether the application has missed a check, but passed it when given more time
 * @param lastPass when a check that fails or is pending is last known to have passed, by the node's clock
 * @param miss why a check that is pending has last failed
 */
public record ReportedSupervisors(
        boolean reporting,
        boolean current,
        List<SupervisorReport> reports,
        boolean checksPassed,
        boolean checksPending,
        boolean answersLate,
        Optional<Instant> lastPass,
        SupervisorReports.Miss miss) {
    static final ReportedSupervisors UNHEARD = new ReportedSupervisors(
            false, false, List.of(), false, false, false, Optional.empty(), SupervisorReports.Miss.MISS_UNSPECIFIED);

    /**
     * Returns the state after a further message of the agent. When the message names no supervisor, as after a restart
     * of the agent, the old reports are kept as not current, so that the operator waits for those supervisors to report
     * again instead of assuming that the pod has none. When the message also says that the command has stepped aside,
     * the old reports are dropped instead.
     */
    ReportedSupervisors with(SupervisorReports latest) {
        boolean reported = latest.getReportsCount() > 0;
        boolean aside = !reported && latest.getSteppedAside();
        return new ReportedSupervisors(
                !aside,
                reported,
                reported || aside ? latest.getReportsList() : reports,
                latest.getChecksPassed(),
                latest.getChecksPending(),
                latest.getAnswersLate(),
                Optional.of(latest.getLastPassUnixMilliseconds())
                        .filter(at -> at > 0)
                        .map(Instant::ofEpochMilli),
                latest.getMiss());
    }

    /**
     * Returns what the pod's supervisors do for the group. When the pod has a supervisor but no current report of it,
     * the state is {@link Supervisor#EXPECTED}, provided that the agent is {@link #reporting}. Of several supervisors, the
     * state that comes first in {@link Supervisor} counts, so that a running command is never overlooked.
     */
    public Supervisor state(PodFact pod, String group) {
        if (!reporting) {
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

    /** Returns whether the agent's current process says that a command of the group runs. */
    public boolean isRunning(String group) {
        return current && of(group).anyMatch(report -> state(report) == Supervisor.RUNNING);
    }

    /** Returns whether the agent's current process says that a command of any group runs. */
    public boolean isAnyRunning() {
        return current && reports.stream().anyMatch(report -> state(report) == Supervisor.RUNNING);
    }

    /**
     * Returns whether the pod's command runs under {@code fusebox-run}. When a script calls {@code fusebox-run}, the
     * pod's spec does not show it, so a report counts too, unless {@code fusebox-run} has since left the command to run
     * unsupervised ("aside").
     */
    public boolean supervise(PodFact pod, String group) {
        return pod.command().supervised()
                || (!pod.command().aside() && of(group).findAny().isPresent());
    }

    /**
     * Returns the reports of the supervisors that serve the group, given as namespace/name. A supervisor may name its
     * group without the namespace, or name none while it waits for any group.
     */
    public Stream<SupervisorReport> of(String group) {
        return reports.stream()
                .filter(report -> report.getGroup().isEmpty()
                        || group.equals(report.getGroup())
                        || group.endsWith("/" + report.getGroup()));
    }

    /** Converts the reported state. The protocol defines that a state which this release does not know is RUNNING. */
    private static Supervisor state(SupervisorReport report) {
        return switch (report.getState()) {
            case RUNNING, UNRECOGNIZED -> Supervisor.RUNNING;
            case PAUSED -> Supervisor.PAUSED;
            case WAITING -> Supervisor.WAITING;
            case ENDED -> Supervisor.ENDED;
        };
    }
}
