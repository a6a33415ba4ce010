package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.IsolationRule;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

/**
 * Detects that this member is cut off in one epoch: row 9 of the verdict table. Silence counts in clock time, because
 * the kernel keeps receiving while the process waits for CPU. Before the verdict, all subjects get a final
 * probe; an accepted connection counts as contact. Not thread-safe.
 */
final class SelfIsolationDetector {
    /** A member that hears too few peers for this long, although a heartbeat is overdue, has an outage itself. */
    private static final long OUTAGE_NANOS = Nanos.ofMillis(1_500);

    private static final int PROBE_PARTS = 4;

    private final MemberId self;
    private final Map<MemberId, SubjectMonitor> monitors;
    private final VerdictEvaluator verdicts;
    private final FlapDamping flapDamping;
    private final LongConsumer finalProbe;
    private final ToLongFunction<MemberId> roundLengthNanos;
    private long lastContactNanos;
    private long countsFromNanos = Long.MIN_VALUE / 2;
    private long probedNanos = Nanos.NEVER;
    private boolean inOutage;

    /**
     * Creates a detector that counts silence from now.
     *
     * @param finalProbe probes the subjects on new connections
     * @param roundLengthNanos the length of a probe round for a subject
     */
    SelfIsolationDetector(
            MemberId self,
            Map<MemberId, SubjectMonitor> monitors,
            VerdictEvaluator verdicts,
            FlapDamping flapDamping,
            LongConsumer finalProbe,
            ToLongFunction<MemberId> roundLengthNanos,
            long nowNanos) {
        this.self = self;
        this.monitors = monitors;
        this.verdicts = verdicts;
        this.flapDamping = flapDamping;
        this.finalProbe = finalProbe;
        this.roundLengthNanos = roundLengthNanos;
        this.lastContactNanos = nowNanos;
    }

    /** Records contact: a message arrived, or a host accepted a connection. */
    void onContact(long nowNanos) {
        lastContactNanos = nowNanos;
    }

    /**
     * Restarts the timeout after a stall so long that the whole machine, including the kernel, may have been paused.
     */
    void onLongStall(long nowNanos) {
        lastContactNanos = Math.max(lastContactNanos, nowNanos);
        countsFromNanos = nowNanos;
    }

    /** Discards a final probe that is under way. Its subjects may have left, and the new ones were not asked. */
    void onSubjectsChanged() {
        probedNanos = Nanos.NEVER;
    }

    /** Ends a final probe that enough subjects have answered, before a stall makes their answers look old. */
    void endAnsweredProbe(DetectionSettings detection, long nowNanos) {
        if (nowNanos < isolatedAtNanos(detection, nowNanos) - finalProbeNanos(detection)) {
            probedNanos = Nanos.NEVER;
        }
    }

    /** Returns the isolation verdict once it is due. The caller burns the fuse with it. */
    Optional<Verdict> advance(DetectionSettings detection, long nowNanos, EarliestDeadline next) {
        if (!verdicts.isWatched(self)) {
            return Optional.empty();
        }
        long probeNanos = finalProbeNanos(detection);
        long probeAtNanos = isolatedAtNanos(detection, nowNanos) - probeNanos;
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
        // Loop time stops at a deadline, so a stall before the probe is on its way uses up only one part of its time.
        next.at(Math.min(probedNanos + probeNanos, nowNanos + probeNanos / PROBE_PARTS));
        return nowNanos >= probedNanos + probeNanos
                ? Optional.of(new Verdict(self, VerdictKind.ISOLATED, true, "too few other members answer it"))
                : Optional.empty();
    }

    /**
     * Restarts the suspicion timeouts at the beginning and at the end of an outage of this member, during which it
     * cannot hear a subject come back. Otherwise the outages of two members would add up to a verdict.
     */
    void discountOwnOutage(DetectionSettings detection, long nowNanos) {
        long outageNanos = Math.max(OUTAGE_NANOS, detection.intervalNanos() * 3 / 2);
        if (detection.suspicionTimeoutNanos() <= outageNanos) {
            return;
        }
        long silenceNanos = silenceNanos(nowNanos);
        if (inOutage != (silenceNanos > outageNanos)) {
            inOutage = !inOutage;
            verdicts.countSilenceFrom(inOutage ? nowNanos - silenceNanos : nowNanos, monitors);
        }
    }

    /** Returns whether this member declared itself isolated and still hears too few peers. */
    boolean cutOff(DetectionSettings detection, long nowNanos) {
        boolean isolated = verdicts.verdict(self)
                .filter(v -> v.kind() == VerdictKind.ISOLATED)
                .isPresent();
        return isolated && nowNanos >= isolatedAtNanos(detection, nowNanos);
    }

    /** Returns how long this member has heard too few peers, whatever the timeout. */
    long silenceNanos(long nowNanos) {
        return verdicts.isWatched(self) ? Math.max(0, nowNanos - isolatedAtNanos(0)) : 0;
    }

    /**
     * Returns how long before the timeout the final probe is sent: the longest probe round of a subject, so that a
     * distant host can answer too. The probe itself gives up after one interval.
     */
    private long finalProbeNanos(DetectionSettings detection) {
        long longest = ProbeRound.lengthNanos(0);
        for (MemberId subject : monitors.keySet()) {
            longest = Math.max(longest, roundLengthNanos.applyAsLong(subject));
        }
        return Math.min(longest, detection.intervalNanos());
    }

    private long isolatedAtNanos(DetectionSettings detection, long nowNanos) {
        long patience = flapDamping.dampedTimeoutNanos(self, detection.suspicionTimeoutNanos(), nowNanos);
        return isolatedAtNanos(IsolationRule.timeoutNanos(detection.intervalNanos(), patience));
    }

    private long isolatedAtNanos(long timeout) {
        long[] subjectContacts = new long[monitors.size()];
        int count = 0;
        for (Map.Entry<MemberId, SubjectMonitor> monitor : monitors.entrySet()) {
            if (!verdicts.isUnreachable(monitor.getKey())) {
                subjectContacts[count++] =
                        Math.max(countsFromNanos, monitor.getValue().lastHostContactNanos());
            }
        }
        return IsolationRule.isolatedAtNanos(lastContactNanos, Arrays.copyOf(subjectContacts, count), timeout);
    }
}
