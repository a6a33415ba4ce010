package dev.fusebox.core.member.peer;

import dev.fusebox.core.detect.Detector;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.probe.ProbeRound.Outcome;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Deadline;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/**
 * One observer's eye on one subject: the detector, and the probe rounds that a suspicion starts. It says what it sees, and judges
 * nothing. Not thread-safe.
 */
public final class SubjectMonitor {
    private static final int SAME_OUTCOMES_UNTIL_SLOW = 5;
    /** Whoever stood still for so long cannot say of anybody that it has just heard it. */
    private static final long LATE_NANOS = Nanos.ofMillis(100);

    /** So long who comes late may read what had been waiting. */
    private static final long BACKLOG_NANOS = Nanos.ofMillis(20);

    private static final long SLOW_ROUND_PERIOD_NANOS = Nanos.ofMillis(1_000);

    private final Prober prober;
    private final MemberId subject;
    private final Detector detector;
    private final Settings settings;
    private Optional<ProbeRound> round = Optional.empty();
    private Optional<Outcome> lastOutcome = Optional.empty();
    private Reachability reachability = Reachability.REACHABLE;
    private long nextRoundNanos;
    private long lastAliveNanos;
    private long lastHostContactNanos;
    private long highestHeartbeat;
    private int sameOutcomes;
    private int failedRounds;
    private boolean everResponded;
    private boolean streamBroken;
    private boolean probeRequested;
    private long backlogEndsNanos = Long.MIN_VALUE;

    /** What an observer sees of its subject. */
    public enum Reachability {
        /** It was heard lately, or nothing speaks against it yet. */
        REACHABLE,
        /** Only helpers get through to it. */
        INDIRECT_ONLY,
        /** Its host takes connections and its process says nothing, not for long yet: it waits for a processor, or is frozen. */
        UNRESPONSIVE,
        /** Nobody gets a word from it. */
        SILENT
    }

    /** Sends the questions. */
    public interface Prober {
        /** A round that begins now. */
        ProbeRound newRound(MemberId subject, long nowNanos);

        /** Looks whether the subject's host takes connections. */
        void connectProbe(MemberId subject, long nonce, long timeoutNanos, long nowNanos);

        /** Asks the subject itself on a path of its own. */
        void probe(MemberId subject, long nonce, long timeoutNanos);

        /** Asks a helper, who has the rest of the round for it. */
        void ask(MemberId helper, MemberId subject, ProbeRound round, long nowNanos);
    }

    /**
     * How patient it is.
     *
     * @param intervalNanos between two heartbeats
     * @param threshold the detector's level from which the subject is asked
     * @param unresponsiveNanos how long its process may say nothing while its host takes connections
     * @param hearsHeartbeats whether plain heartbeats feed the detector; if not, {@link #grown} or {@link #answered} do
     */
    public record Settings(long intervalNanos, double threshold, long unresponsiveNanos, boolean usesHeartbeats) {}

    public SubjectMonitor(Prober prober, MemberId subject, Detector detector, Settings settings, long nowNanos) {
        this.prober = prober;
        this.subject = subject;
        this.detector = detector;
        this.settings = settings;
        this.nextRoundNanos = nowNanos;
        recordAlive(nowNanos + settings.intervalNanos);
    }

    // ---- what comes from the subject ----

    /** A heartbeat. Whoever sends them is not dead, though it may be deaf: that it finds out itself. */
    public void heartbeat(long sequence, long nowNanos) {
        boolean isNew = settings.usesHeartbeats
                ? detector.heartbeat(sequence, nowNanos)
                : sequence > highestHeartbeat && !suspicious(nowNanos);
        highestHeartbeat = Math.max(highestHeartbeat, sequence);
        if (isNew) {
            streamBroken = false;
            onAlive(nowNanos);
        }
    }

    /** Its counter grew, by the word of whoever passed it on: this feeds the detector and proves nothing. */
    public void grown(long nowNanos) {
        detector.restart(nowNanos);
        probeRequested |= reachability == Reachability.SILENT;
    }

    /** It answered a probe. */
    public void answered(long nowNanos) {
        detector.restart(nowNanos);
        onAlive(nowNanos);
    }

    private void onAlive(long nowNanos) {
        everResponded = true;
        recordAlive(nowNanos);
        round.ifPresent(open -> conclude(open, Outcome.DIRECT, nowNanos));
        setReachability(Reachability.REACHABLE);
    }

    private void recordAlive(long nowNanos) {
        lastAliveNanos = Math.max(lastAliveNanos, nowNanos);
        lastHostContactNanos = lastAliveNanos;
    }

    /** A new session, or one that has forgotten this member: it numbers from 1. */
    public void senderRestarted() {
        detector.senderRestarted();
        highestHeartbeat = 0;
    }

    /**
     * This member did not run for a while. Its kernel listened, and what came is read by now: silence of that time is silence. What was heard
     * before is no fresh word any more, nor is what had been waiting.
     */
    public void onStall(long stallNanos, long nowNanos) {
        lastHostContactNanos -= stallNanos;
        if (stallNanos >= LATE_NANOS) {
            backlogEndsNanos = nowNanos + BACKLOG_NANOS;
        }
    }

    public void streamBroken(long nowNanos) {
        if (!streamBroken) {
            streamBroken = true;
            nextRoundNanos = nowNanos;
        }
    }

    public void streamRestored() {
        streamBroken = false;
    }

    // ---- what comes of a round ----

    /** The subject's host took the connection of that probe. */
    public void accepted(long nonce, long nowNanos) {
        lastHostContactNanos = nowNanos;
        open(nonce).ifPresent(ProbeRound::accepted);
    }

    /** The subject's host refused it. */
    public void refused(long nonce) {
        open(nonce).ifPresent(ProbeRound::refused);
    }

    /** Whether that helper was asked in the round that is under way. */
    public boolean wasHelpRequested(MemberId helper, long nonce) {
        return open(nonce).filter(r -> r.helpers().contains(helper)).isPresent();
    }

    /** What a helper found that was asked. Only an answer of the subject counts, for nothing else comes with a proof. */
    public void onHelpResult(HelpResult result) {
        if (result.outcome() == HelpResult.Outcome.ANSWERED) {
            open(result.nonce()).ifPresent(ProbeRound::answeredThroughHelper);
        }
    }

    private Optional<ProbeRound> open(long nonce) {
        return round.filter(r -> r.nonce() == nonce);
    }

    // ---- what its owner wants ----

    /** Somebody cannot reach the subject: ask it, at most once per interval. */
    public void check() {
        probeRequested = true;
    }

    public void advance(long nowNanos, Deadline next) {
        boolean active = streamBroken || probeRequested || suspicious(nowNanos);
        if (round.isEmpty() && active && nowNanos >= nextRoundNanos) {
            round = Optional.of(prober.newRound(subject, nowNanos));
        }
        round.ifPresent(open -> run(open, nowNanos));
        if (round.isPresent()) {
            next.at(round.get().nextDeadlineNanos());
        } else {
            boolean probePending = streamBroken || probeRequested;
            next.at(
                    probePending
                            ? nextRoundNanos
                            : Math.max(detector.reachesAtNanos(settings.threshold), nextRoundNanos));
        }
    }

    private void run(ProbeRound open, long nowNanos) {
        for (ProbeRound.Action action : open.due(nowNanos)) {
            switch (action) {
                case ProbeRound.DirectProbe direct -> {
                    if (needsReply(open)) {
                        prober.probe(subject, open.nonce(), open.lengthNanos());
                    } else {
                        prober.connectProbe(subject, open.nonce(), open.lengthNanos(), nowNanos);
                    }
                }
                case ProbeRound.IndirectProbe ask -> prober.ask(ask.helper(), subject, open, nowNanos);
            }
        }
        open.outcome().ifPresent(outcome -> conclude(open, outcome, nowNanos));
    }

    /**
     * Where the stream stands, the subject's word comes on it as soon as its process runs, and a question would only give that more to do. Its
     * own word is asked for where there is no other way, where its host was silent, and before it is given up.
     */
    private boolean needsReply(ProbeRound open) {
        long timeoutAtNanos = lastAliveNanos + settings.unresponsiveNanos;
        boolean lastRound = open.startNanos() + settings.intervalNanos >= timeoutAtNanos;
        return streamBroken || probeRequested || reachability == Reachability.SILENT || lastRound;
    }

    private void conclude(ProbeRound ended, Outcome outcome, long nowNanos) {
        round = Optional.empty();
        probeRequested = false;
        sameOutcomes = lastOutcome.filter(outcome::equals).isPresent() ? sameOutcomes + 1 : 1;
        lastOutcome = Optional.of(outcome);
        boolean slow = sameOutcomes >= SAME_OUTCOMES_UNTIL_SLOW;
        nextRoundNanos = ended.startNanos() + (slow ? SLOW_ROUND_PERIOD_NANOS : settings.intervalNanos);
        switch (outcome) {
            case DIRECT -> streamBroken = false;
            case INDIRECT -> {
                // It answered, if not directly: who hears it through others is not cut off from it.
                recordAlive(nowNanos);
                setReachability(Reachability.INDIRECT_ONLY);
            }
            case ACCEPTED -> {
                long timeoutAtNanos = lastAliveNanos + settings.unresponsiveNanos;
                // Where the host was silent, too, it is the network that fails now and then: nothing but a word ends
                // that.
                if (nowNanos >= timeoutAtNanos || reachability == Reachability.SILENT) {
                    setReachability(Reachability.SILENT);
                } else {
                    setReachability(Reachability.UNRESPONSIVE);
                    nextRoundNanos = Math.min(nextRoundNanos, Math.max(nowNanos, timeoutAtNanos - ended.lengthNanos()));
                }
            }
            case SILENT, REFUSED -> setReachability(Reachability.SILENT);
        }
    }

    private void setReachability(Reachability now) {
        failedRounds = now == Reachability.SILENT ? failedRounds + 1 : 0;
        reachability = now;
    }

    private boolean suspicious(long nowNanos) {
        return nowNanos >= detector.reachesAtNanos(settings.threshold);
    }

    // ---- what it sees ----

    public Reachability reachability() {
        return reachability;
    }

    /** Whether the subject was heard so lately that no question is needed. */
    public boolean isFresh(long nowNanos) {
        return reachability == Reachability.REACHABLE
                && everResponded
                && nowNanos <= lastAliveNanos + settings.intervalNanos * 5 / 4
                && !streamBroken
                && lastAliveNanos > backlogEndsNanos;
    }

    /** When life was last shown to this member, by heartbeat, answer or helper. */
    public long lastAliveNanos() {
        return lastAliveNanos;
    }

    /** The same, or when its host took a connection, so long ago by the clock: who knows of that much is not cut off. */
    public long lastHostContactNanos() {
        return lastHostContactNanos;
    }

    /** Rounds in a row without a word. */
    public int failedRounds() {
        return failedRounds;
    }

    /** The detector's level in thousandths. */
    public int levelMilli(long nowNanos) {
        return (int) Math.round(detector.level(nowNanos) * 1_000);
    }
}
