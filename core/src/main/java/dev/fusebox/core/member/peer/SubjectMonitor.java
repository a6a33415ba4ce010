package dev.fusebox.core.member.peer;

import dev.fusebox.core.detect.Detector;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.probe.ProbeRound.Outcome;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/**
 * Monitors one subject for one observer: runs the detector, and probe rounds when the subject is suspected. Reports
 * reachability and reaches no verdict. Not thread-safe.
 */
public final class SubjectMonitor {
    private static final int SAME_OUTCOMES_UNTIL_SLOW = 5;
    /** After a stall this long, earlier messages and those read from the backlog do not count as fresh. */
    private static final long LATE_NANOS = Nanos.ofMillis(100);

    /** Time allowed to drain the backlog after a stall. */
    private static final long BACKLOG_NANOS = Nanos.ofMillis(20);

    private static final long SLOW_ROUND_PERIOD_NANOS = Nanos.ofMillis(1_000);

    /** Leaves time for further rounds before the isolation timeout, if one helper is this member's only contact. */
    private static final long ONE_HELPER_PERIOD_NANOS = Nanos.ofMillis(400);

    private final Prober prober;
    private final MemberId subject;
    private final Detector detector;
    private final Settings settings;
    private final UnresponsiveTimeout unresponsive;
    private Optional<ProbeRound> round = Optional.empty();
    /** The last round, if it ended in silence. A helper's late answer to it still proves the subject alive. */
    private Optional<ProbeRound> unanswered = Optional.empty();

    private Optional<Outcome> lastOutcome = Optional.empty();
    private Reachability reachability = Reachability.REACHABLE;
    private Cause cause = Cause.UNKNOWN;
    private long nextRoundNanos;
    private long lastAliveNanos;
    private long lastHostContactNanos;
    private long highestHeartbeat;
    private int sameOutcomes;
    private int failedRounds;
    private boolean everResponded;
    private boolean heardOnlyThroughHelpers;
    private boolean streamBroken;
    private boolean probeRequested;
    private long backlogEndsNanos = Long.MIN_VALUE;

    /** How well the observer reaches the subject. */
    public enum Reachability {
        /** The subject was heard recently, or no probe round has failed yet. */
        REACHABLE,
        /** Only helpers reach the subject. */
        INDIRECT_ONLY,
        /**
         * The host accepts connections, but the process is silent, starved of CPU or frozen. The unresponsive timeout
         * has not expired yet.
         */
        UNRESPONSIVE,
        /** Neither this observer nor a helper gets an answer. */
        SILENT
    }

    /** Why a subject is {@link Reachability#SILENT}. The cause decides how long the verdict waits. */
    public enum Cause {
        /** The stream broke, and the host refused the last probe: the process is gone. */
        REFUSED,
        /** The host accepts connections, and the unresponsive timeout has expired. */
        STALLED,
        /** The subject was last heard through a helper, so a delay on the helper's links looks like silence. */
        BAD_LINK,
        /** Host or network may be gone, or may come back. */
        UNKNOWN
    }

    /** Sends the probes. */
    public interface Prober {
        /** Creates a round that begins now. */
        ProbeRound newRound(MemberId subject, long nowNanos);

        /** Checks whether the subject's host accepts connections. */
        void connectProbe(MemberId subject, long nonce, long timeoutNanos, long nowNanos);

        /** Requests a reply from the subject on a new connection. */
        void probe(MemberId subject, long nonce, long timeoutNanos);

        /** Asks a helper to probe the subject. */
        void ask(MemberId helper, MemberId subject, ProbeRound round, long nowNanos);
    }

    /**
     * The monitor's thresholds.
     *
     * @param intervalNanos the heartbeat interval
     * @param threshold the suspicion level at which the subject is probed
     * @param unresponsiveNanos how long the process may be silent while its host accepts connections
     * @param usesHeartbeats whether plain heartbeats feed the detector; if not, {@link #grown} or {@link #answered} do
     */
    public record Settings(long intervalNanos, double threshold, long unresponsiveNanos, boolean usesHeartbeats) {}

    public SubjectMonitor(Prober prober, MemberId subject, Detector detector, Settings settings, long nowNanos) {
        this.prober = prober;
        this.subject = subject;
        this.detector = detector;
        this.settings = settings;
        this.unresponsive = new UnresponsiveTimeout(settings.unresponsiveNanos);
        this.nextRoundNanos = nowNanos;
        recordAlive(nowNanos + settings.intervalNanos);
    }

    /** Allows a subject whose host accepts connections more time, until its first heartbeat arrives. */
    public void awaitFirstStream(long nowNanos) {
        unresponsive.awaitFirstStream(nowNanos);
    }

    /** Allows more time to a subject that joined a running epoch, if its process falls silent in the first seconds. */
    public void allowWarmUp(long nowNanos) {
        unresponsive.allowWarmUp(nowNanos);
    }

    // ---- input from the subject ----

    /** Records a heartbeat. The sender is alive; if it cannot receive, it detects that itself as isolation. */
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

    /** Records the lag score that came with a heartbeat. */
    public void lagReported(int lagScore) {
        unresponsive.onHeartbeat(lagScore);
    }

    /**
     * Records that the subject's counter grew. This feeds the detector but proves nothing, since another member may
     * have forwarded the counter.
     */
    public void grown(long nowNanos) {
        detector.restart(nowNanos);
        probeRequested |= reachability == Reachability.SILENT;
    }

    /** Records the subject's answer to a probe. */
    public void answered(long nowNanos) {
        detector.restart(nowNanos);
        onAlive(nowNanos);
    }

    private void onAlive(long nowNanos) {
        everResponded = true;
        nextRoundNanos = Math.min(nextRoundNanos, nowNanos + Math.max(SLOW_ROUND_PERIOD_NANOS, settings.intervalNanos));
        recordAlive(nowNanos);
        if (round.isPresent()) {
            conclude(round.get(), Outcome.DIRECT, nowNanos);
        }
        setReachability(Reachability.REACHABLE);
    }

    private void recordAlive(long nowNanos) {
        lastAliveNanos = Math.max(lastAliveNanos, nowNanos);
        lastHostContactNanos = lastAliveNanos;
    }

    /** Records another observer's vouch. It has no proof, and shows only that this member is not cut off. */
    public void vouchedFor(long nowNanos) {
        lastHostContactNanos = Math.max(lastHostContactNanos, nowNanos);
    }

    /** Expects sequence numbers from 1 again, because the subject restarted or forgot this member. */
    public void senderRestarted() {
        detector.senderRestarted();
        highestHeartbeat = 0;
    }

    /**
     * Handles a stall of this member. The kernel kept receiving, so silence during the stall counts towards isolation.
     * After a long stall, neither earlier messages nor the backlog count as fresh.
     */
    public void onStall(long stallNanos, long nowNanos) {
        lastHostContactNanos -= stallNanos;
        if (stallNanos >= LATE_NANOS) {
            backlogEndsNanos = nowNanos + BACKLOG_NANOS;
            unresponsive.onOwnStall();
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

    // ---- results of a probe round ----

    /**
     * Records that the subject's host accepted the connection of a probe. A member that is starved of CPU may read this
     * only after the round, which was then not silent.
     */
    public void accepted(long nonce, long nowNanos) {
        lastHostContactNanos = nowNanos;
        open(nonce).ifPresent(ProbeRound::accepted);
        if (failedRounds == 1 && unanswered(nonce).isPresent()) {
            setReachability(Reachability.UNRESPONSIVE);
        }
    }

    /** Records that the subject's host refused the connection of a probe. */
    public void refused(long nonce) {
        open(nonce).ifPresent(ProbeRound::refused);
    }

    /** Records that a probe was not sent. The round then counts as silent only after the unresponsive timeout. */
    public void notSent(long nonce) {
        open(nonce).ifPresent(ProbeRound::notSent);
    }

    /** Returns whether the helper belongs to a round that can still be answered. */
    public boolean wasHelpRequested(MemberId helper, long nonce) {
        return open(nonce)
                .or(() -> unanswered(nonce))
                .filter(r -> r.helpers().contains(helper))
                .isPresent();
    }

    /** Records a helper's result. Only a reply of the subject counts, since no other result has a proof. */
    public void onHelpResult(HelpResult result) {
        if (result.outcome() == HelpResult.Outcome.ANSWERED) {
            open(result.nonce()).ifPresent(ProbeRound::answeredThroughHelper);
            unanswered(result.nonce()).ifPresent(late -> {
                recordAlive(late.startNanos());
                setReachability(Reachability.INDIRECT_ONLY);
            });
        }
    }

    private Optional<ProbeRound> unanswered(long nonce) {
        return unanswered.filter(r -> r.nonce() == nonce && reachability == Reachability.SILENT);
    }

    private Optional<ProbeRound> open(long nonce) {
        return round.filter(r -> r.nonce() == nonce);
    }

    // ---- requests and timers ----

    /** Requests a probe because another observer cannot reach the subject. At most one round starts per interval. */
    public void check() {
        probeRequested = true;
    }

    public void advance(long nowNanos, EarliestDeadline next) {
        boolean active = streamBroken || probeRequested || suspicious(nowNanos);
        if (round.isEmpty() && active && nowNanos >= nextRoundNanos) {
            round = Optional.of(prober.newRound(subject, nowNanos));
        }
        if (round.isPresent()) {
            run(round.get(), nowNanos);
        }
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
     * Returns whether to request a reply instead of only connecting. With a working stream, heartbeats resume as soon
     * as the process runs, and a request would only add load. A reply is needed if the stream is broken, a probe was
     * requested, the subject is silent, or this is the last round before the timeout.
     */
    private boolean needsReply(ProbeRound open) {
        long timeoutAtNanos = unresponsive.replyDueNanos(lastAliveNanos);
        boolean lastRound = open.startNanos() + settings.intervalNanos >= timeoutAtNanos;
        return streamBroken || probeRequested || reachability == Reachability.SILENT || lastRound;
    }

    private void conclude(ProbeRound ended, Outcome outcome, long nowNanos) {
        round = Optional.empty();
        unanswered = outcome == Outcome.SILENT ? Optional.of(ended) : Optional.empty();
        probeRequested = false;
        sameOutcomes = lastOutcome.filter(outcome::equals).isPresent() ? sameOutcomes + 1 : 1;
        lastOutcome = Optional.of(outcome);
        boolean slow = sameOutcomes >= SAME_OUTCOMES_UNTIL_SLOW;
        nextRoundNanos = ended.startNanos() + (slow ? SLOW_ROUND_PERIOD_NANOS : settings.intervalNanos);
        switch (outcome) {
            case DIRECT -> streamBroken = false;
            case INDIRECT -> {
                // An answer through a helper counts as contact, so this member is not cut off.
                recordAlive(nowNanos);
                setReachability(Reachability.INDIRECT_ONLY);
                if (ended.helpers().size() == 1) {
                    long periodNanos = Math.max(ONE_HELPER_PERIOD_NANOS, settings.intervalNanos);
                    nextRoundNanos = Math.min(nextRoundNanos, ended.startNanos() + periodNanos);
                }
            }
            case ACCEPTED, CANNOT_TELL -> {
                long timeoutAtNanos = unresponsive.expiresNanos(lastAliveNanos);
                // If the host was silent before, the network fails intermittently. Only a message from the process ends
                // that state, or several accepted rounds in a row.
                boolean networkFails = reachability == Reachability.SILENT && !(slow && outcome == Outcome.ACCEPTED);
                if (nowNanos >= timeoutAtNanos || networkFails) {
                    cause = networkFails && cause != Cause.STALLED ? Cause.UNKNOWN : Cause.STALLED;
                    setReachability(Reachability.SILENT);
                } else {
                    setReachability(Reachability.UNRESPONSIVE);
                    if (slow && !streamBroken) {
                        // Each probe stays in the listen backlog of a frozen process, and a host with a full backlog
                        // seems gone. So the period doubles, as long as the end of the process would break the stream.
                        long silentNanos = ended.startNanos() - lastAliveNanos;
                        nextRoundNanos =
                                Math.max(nextRoundNanos, ended.startNanos() + silentNanos - SLOW_ROUND_PERIOD_NANOS);
                    }
                    long replyDueNanos = unresponsive.replyDueNanos(lastAliveNanos);
                    long dueNanos = nowNanos < replyDueNanos ? replyDueNanos : timeoutAtNanos;
                    nextRoundNanos = Math.min(nextRoundNanos, Math.max(nowNanos, dueNanos - ended.lengthNanos()));
                }
            }
            case SILENT, REFUSED -> {
                cause = outcome == Outcome.REFUSED && streamBroken ? Cause.REFUSED : Cause.UNKNOWN;
                setReachability(Reachability.SILENT);
            }
        }
    }

    private void setReachability(Reachability now) {
        failedRounds = now == Reachability.SILENT ? failedRounds + 1 : 0;
        reachability = now;
        if (now == Reachability.REACHABLE || now == Reachability.INDIRECT_ONLY) {
            heardOnlyThroughHelpers = now == Reachability.INDIRECT_ONLY;
        }
    }

    private boolean suspicious(long nowNanos) {
        return nowNanos >= detector.reachesAtNanos(settings.threshold);
    }

    // ---- queries ----

    public Reachability reachability() {
        return reachability;
    }

    /** Returns why the subject is silent; {@link Cause#UNKNOWN} if it is not. */
    public Cause cause() {
        if (reachability != Reachability.SILENT) {
            return Cause.UNKNOWN;
        }
        return cause == Cause.UNKNOWN && heardOnlyThroughHelpers ? Cause.BAD_LINK : cause;
    }

    /** Returns whether the subject was heard so recently that no probe is needed. */
    public boolean isFresh(long nowNanos) {
        return reachability == Reachability.REACHABLE
                && everResponded
                && nowNanos <= lastAliveNanos + settings.intervalNanos * 5 / 4
                && !streamBroken
                && lastAliveNanos > backlogEndsNanos;
    }

    /** Returns the time of the last sign of life: a heartbeat, or a direct or indirect answer. */
    public long lastAliveNanos() {
        return lastAliveNanos;
    }

    /**
     * Returns the time of the last sign of life, accepted connection or vouch, moved back by this member's stalls so that its
     * age is in clock time. Used to detect isolation.
     */
    public long lastHostContactNanos() {
        return lastHostContactNanos;
    }

    /** Returns the number of consecutive rounds that found the subject silent. */
    public int failedRounds() {
        return failedRounds;
    }

    /** Returns the detector's level in thousandths. */
    public int levelMilli(long nowNanos) {
        return (int) Math.round(detector.level(nowNanos) * 1_000);
    }
}
