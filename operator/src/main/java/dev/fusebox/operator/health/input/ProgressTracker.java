package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ProgressReport;

/** Keeps the agents' latest report about a group's progress. Not thread-safe; time is an argument. */
public final class ProgressTracker {
    /** Agents repeat a report every 10 s. */
    private static final long EXPIRY_NANOS = 25_000_000_000L;
    /** A new step alone is taken from every third report, to limit status writes. */
    private static final long STEP_NANOS = 29_000_000_000L;

    private ProgressReport latest = ProgressReport.getDefaultInstance();
    private String reporter = "";
    private long heardNanos;
    private long changedNanos;

    /** Stores a report, unless a current one of another agent takes precedence. Returns whether the status changes. */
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
        boolean onlyStep = report.hasStep()
                && report.toBuilder().setStep(latest.getStep()).build().equals(latest);
        boolean changes = !current || (!report.equals(latest) && (!onlyStep || nowNanos - changedNanos >= STEP_NANOS));
        if (changes) {
            latest = report;
            changedNanos = nowNanos;
        }
        return changes;
    }

    /** Returns the report about the epoch if its fuse is intact and the report is current; otherwise an empty report. */
    public ProgressReport of(EpochState life, long nowNanos) {
        boolean current = life.fuse() == Fuse.INTACT
                && life.epoch() == latest.getGroupEpoch().getEpoch()
                && nowNanos - heardNanos < EXPIRY_NANOS;
        return current ? latest : ProgressReport.getDefaultInstance();
    }

    private static boolean isFinding(ProgressReport report) {
        return switch (report.getState()) {
            case LEARNING, PROGRESSING, MEMBER_HANGS, NO_MEMBER_NAMED -> true;
            default -> report.hasStep();
        };
    }
}
