package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Keeps the latest report about whether a job makes progress or hangs, for the group's status. The reports come from
 * the job's agents, mainly from the coordinator: the one agent that collects the progress of all members. They change
 * with every training step, so this class also limits how often they cause a status write. Not thread-safe; time is an
 * argument.
 */
public final class ProgressTracker {
    /** How long a report stays valid. Agents repeat it every 10 s, so this allows for one lost report. */
    public static final long EXPIRY_NANOS = 25_000_000_000L;
    /** When only the training step has changed, the status takes it from every third report, to limit writes. */
    private static final long STEP_UPDATE_NANOS = 29_000_000_000L;

    private ProgressReport latest = ProgressReport.getDefaultInstance();
    /** The report as the status shows it. */
    private ProgressReport shown = latest;

    private String reporter = "";
    private long reportedNanos;
    private long changedNanos;
    /**
     * How many of the pauses that {@link #lifelessPauses()} sums have been counted for the current epoch. Each report
     * repeats the epoch's total, so only an increase is added.
     */
    private int pausesOfEpoch;

    private final AtomicLong lifelessPauses = new AtomicLong();

    /** Stores a report, unless a valid earlier one takes precedence. Returns whether the status may change. */
    public boolean record(String uid, ProgressReport report, long nowNanos) {
        boolean current = nowNanos - reportedNanos < EXPIRY_NANOS
                && report.getGroupEpoch().getEpoch() <= latest.getGroupEpoch().getEpoch();
        // While the last report is valid, a report about an older epoch is ignored. So is another agent's report that
        // says nothing about the job. Agents measure progress by the traffic on their pods' connections, and each one
        // that cannot read them says so. That would otherwise displace the coordinator's report, and make the status
        // flap. When the last report's state is NO_TRAFFIC, any agent's report about the same epoch may replace it.
        if (current
                && (!report.getGroupEpoch().equals(latest.getGroupEpoch())
                        || (!uid.equals(reporter)
                                && !isFinding(report)
                                && latest.getState() != ProgressReport.State.NO_TRAFFIC))) {
            return false;
        }
        reporter = uid;
        reportedNanos = nowNanos;
        countPauses(report);
        // The first report of an epoch's work can change the status even if the shown report stays the same, because it
        // can end the time that the last failure has cost.
        boolean workBegins = report.hasSinceFirstProgressMilliseconds() && !latest.hasSinceFirstProgressMilliseconds();
        latest = report;
        ProgressReport next = forStatus(report);
        boolean onlyStep = next.hasStep()
                && next.toBuilder().setStep(shown.getStep()).build().equals(shown);
        boolean changes =
                !current || (!next.equals(shown) && (!onlyStep || nowNanos - changedNanos >= STEP_UPDATE_NANOS));
        if (changes) {
            shown = next;
            changedNanos = nowNanos;
        }
        return changes || workBegins;
    }

    /**
     * Returns the report for the status, whose training step may lag. It is empty when the last report has expired, is
     * about another epoch, or when the epoch is still forming or has failed.
     */
    public ProgressReport shown(EpochState life, long nowNanos) {
        return isCurrent(life, nowNanos) ? shown : ProgressReport.getDefaultInstance();
    }

    /**
     * Returns how often the job showed no sign of life for a long time and then went on by itself, while this replica
     * has led the operator. Thread-safe.
     */
    public long lifelessPauses() {
        return lifelessPauses.get();
    }

    /** Returns whether the report says that the job hangs, whether or not it names a member as the cause. */
    public static boolean showsHang(ProgressReport report) {
        return report.getState() == ProgressReport.State.MEMBER_HANGS || report.getHangMilliseconds() > 0;
    }

    /**
     * Adapts a report to a workload that serves requests. The state {@code NO_MEMBER_NAMED} means a pause for which no
     * pod was found to be the cause. When a server has such a pause without a sign of a hang, it is merely idle, and so
     * counts as progressing. The operator makes this correction because an agent can tell a server from a job only when
     * the command runs under a supervisor.
     */
    public static ProgressReport ofServer(ProgressReport report) {
        return report.getState() == ProgressReport.State.NO_MEMBER_NAMED && !showsHang(report)
                ? report.toBuilder().setState(ProgressReport.State.PROGRESSING).build()
                : report;
    }

    private boolean isCurrent(EpochState life, long nowNanos) {
        return life.fuse() == Fuse.INTACT
                && life.epoch() == latest.getGroupEpoch().getEpoch()
                && nowNanos - reportedNanos < EXPIRY_NANOS;
    }

    private void countPauses(ProgressReport report) {
        int counted = report.getGroupEpoch().equals(latest.getGroupEpoch()) ? pausesOfEpoch : 0;
        pausesOfEpoch = Math.max(counted, report.getLifelessPauses());
        lifelessPauses.addAndGet(pausesOfEpoch - counted);
    }

    /** Removes the figures that the status does not show, so that their changes cause no write. */
    private static ProgressReport forStatus(ProgressReport report) {
        return report.toBuilder()
                .clearIdleMilliseconds()
                .clearSinceFirstProgressMilliseconds()
                .clearRanksWatched()
                .clearRanksRead()
                .clearLifelessStartMilliseconds()
                .clearLifelessLimitSeconds()
                .clearLearntLifelessSeconds()
                .clearLifelessPauses()
                .clearLongestLifelessPauseMilliseconds()
                .build();
    }

    /** Returns whether the report says something about the job, and not only that the agent cannot measure. */
    private static boolean isFinding(ProgressReport report) {
        return switch (report.getState()) {
            case LEARNING, PROGRESSING, MEMBER_HANGS, NO_MEMBER_NAMED -> true;
            default ->
                report.hasStep()
                        || report.hasIdleMilliseconds()
                        || report.getRanksWatched()
                        || report.getHindrance() == ProgressReport.Hindrance.BLIND
                        || report.getLifelessStartMilliseconds() > 0;
        };
    }
}
