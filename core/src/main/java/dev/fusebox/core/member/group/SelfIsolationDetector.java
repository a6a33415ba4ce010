package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.IsolationRule;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Deadline;
import dev.fusebox.core.time.Nanos;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Finds out whether this member itself is cut off in one epoch: row 9 of the verdict table. Silence counts by the clock: also while this
 * member waits for a processor its kernel listens. Before it says so it asks everybody silent once more: a host that takes a connection is
 * enough. Not thread-safe.
 */
final class SelfIsolationDetector {
    /** So long before the end: time for a connection across a network that has just come back. */
    private static final long FINAL_PROBE_NANOS = Nanos.ofMillis(40);

    private final MemberId self;
    private final Map<MemberId, SubjectMonitor> monitors;
    private final VerdictEvaluator verdicts;
    private final FlapDamping flapDamping;
    private final LongConsumer finalProbe;
    private long lastContactNanos;
    private long countsFromNanos = Long.MIN_VALUE / 2;
    private long probedNanos = Nanos.NEVER;

    /** Nobody was heard yet, so silence counts from now on. The last call asks all subjects on paths of their own. */
    SelfIsolationDetector(
            MemberId self,
            Map<MemberId, SubjectMonitor> monitors,
            VerdictEvaluator verdicts,
            FlapDamping flapDamping,
            LongConsumer finalProbe,
            long nowNanos) {
        this.self = self;
        this.monitors = monitors;
        this.verdicts = verdicts;
        this.flapDamping = flapDamping;
        this.finalProbe = finalProbe;
        this.lastContactNanos = nowNanos;
    }

    /** Somebody was heard, or a host took a connection: this member is not alone. */
    void onContact(long nowNanos) {
        lastContactNanos = nowNanos;
    }

    /** This member did not run for so long that its whole machine may have stood still, and the kernel heard nothing either. */
    void onLongStall(long nowNanos) {
        lastContactNanos = Math.max(lastContactNanos, nowNanos);
        countsFromNanos = nowNanos;
    }

    /** The verdict about oneself, to burn the fuse with, if it has come to that. */
    Optional<Verdict> advance(DetectionSettings detection, long nowNanos, Deadline next) {
        if (verdicts.verdict(self).isPresent()) {
            return Optional.empty();
        }
        long probeAtNanos = isolatedAtNanos(detection, nowNanos) - FINAL_PROBE_NANOS;
        if (nowNanos < probeAtNanos) {
            probedNanos = Nanos.NEVER;
            next.at(probeAtNanos);
            return Optional.empty();
        }
        if (probedNanos == Nanos.NEVER) {
            probedNanos = nowNanos;
            flapDamping.onSuspicionCleared(self, nowNanos);
            finalProbe.accept(nowNanos);
        }
        next.at(probedNanos + FINAL_PROBE_NANOS);
        return nowNanos >= probedNanos + FINAL_PROBE_NANOS
                ? Optional.of(new Verdict(self, VerdictKind.ISOLATED, true, "nobody answers"))
                : Optional.empty();
    }

    /** Whether this member found itself isolated, and still hears too little. */
    boolean cutOff(DetectionSettings detection, long nowNanos) {
        boolean isolated = verdicts.verdict(self)
                .filter(v -> v.kind() == VerdictKind.ISOLATED)
                .isPresent();
        return isolated && nowNanos >= isolatedAtNanos(detection, nowNanos);
    }

    private long isolatedAtNanos(DetectionSettings detection, long nowNanos) {
        long[] subjectContacts = monitors.entrySet().stream()
                .filter(monitor -> !verdicts.isUnreachable(monitor.getKey()))
                .mapToLong(
                        monitor -> Math.max(countsFromNanos, monitor.getValue().lastHostContactNanos()))
                .toArray();
        long patience = flapDamping.dampedTimeoutNanos(self, detection.suspicionTimeoutNanos(), nowNanos);
        long timeout = IsolationRule.timeoutNanos(detection.intervalNanos(), patience);
        return IsolationRule.isolatedAtNanos(lastContactNanos, subjectContacts, timeout);
    }
}
