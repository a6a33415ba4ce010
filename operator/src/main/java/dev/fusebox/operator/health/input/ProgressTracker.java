package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps the agents' latest report about a group's progress. Not thread-safe; time is an argument. */
public final class ProgressTracker {
    /** Agents repeat a report every 10 s. */
    public static final long EXPIRY_NANOS = 25_000_000_000L;
    /** A new step alone is taken from every third report, to limit status writes. */
    private static final long STEP_NANOS = 29_000_000_000L;

    private ProgressReport latest = ProgressReport.getDefaultInstance();
    private ProgressReport shown = latest;
    private String reporter = "";
    private long heardNanos;
    private long changedNanos;
    private int pausesOfEpoch;
    private final AtomicLong lifelessPauses = new AtomicLong();

    /** Stores a report, unless a current one of another agent takes precedence. Returns whether the status may change. */
    public boolean record(String uid, ProgressReport report, long nowNanos) {
        boolean current = nowNanos - heardNanos < EXPIRY_NANOS
                && report.getGroupEpoch().getEpoch() <= latest.getGroupEpoch().getEpoch();
        // Every agent that cannot read connections says so, but only the coordinator has a finding.
        if (current
                && (!report.getGroupEpoch().equals(latest.getGroupEpoch())
                        || (!uid.equals(reporter)
                                && !isFinding(report)
                                && latest.getState() != ProgressReport.State.NO_TRAFFIC))) {
            return false;
        }
        reporter = uid;
        heardNanos = nowNanos;
        countPauses(report);
        boolean workBegins = report.hasSinceFirstProgressMilliseconds() && !latest.hasSinceFirstProgressMilliseconds();
        latest = report;
        ProgressReport next = forStatus(report);
        boolean onlyStep = next.hasStep()
                && next.toBuilder().setStep(shown.getStep()).build().equals(shown);
        boolean changes = !current || (!next.equals(shown) && (!onlyStep || nowNanos - changedNanos >= STEP_NANOS));
        if (changes) {
            shown = next;
            changedNanos = nowNanos;
        }
        return changes || workBegins;
    }

    /** Returns the current report for the status: with a step that may be older, and without the figures that it does not show. */
    public ProgressReport shown(EpochState life, long nowNanos) {
        return isCurrent(life, nowNanos) ? shown : ProgressReport.getDefaultInstance();
    }

    /** Returns the lifeless pauses that ended by themselves, in the epochs that this leader has seen. Thread-safe. */
    public long lifelessPauses() {
        return lifelessPauses.get();
    }

    /** Returns whether the report is of a hang, with or without a name. */
    public static boolean showsHang(ProgressReport report) {
        return report.getState() == ProgressReport.State.MEMBER_HANGS || report.getHangMilliseconds() > 0;
    }

    /**
     * Returns the report for a server, which is idle if it pauses without a sign of a hang. An agent knows that its pod
     * serves only under fusebox-run.
     */
    public static ProgressReport ofServer(ProgressReport report) {
        return report.getState() == ProgressReport.State.NO_MEMBER_NAMED && !showsHang(report)
                ? report.toBuilder().setState(ProgressReport.State.PROGRESSING).build()
                : report;
    }

    private boolean isCurrent(EpochState life, long nowNanos) {
        return life.fuse() == Fuse.INTACT
                && life.epoch() == latest.getGroupEpoch().getEpoch()
                && nowNanos - heardNanos < EXPIRY_NANOS;
    }

    private void countPauses(ProgressReport report) {
        int counted = report.getGroupEpoch().equals(latest.getGroupEpoch()) ? pausesOfEpoch : 0;
        pausesOfEpoch = Math.max(counted, report.getLifelessPauses());
        lifelessPauses.addAndGet(pausesOfEpoch - counted);
    }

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
