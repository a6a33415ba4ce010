package dev.fusebox.core.probe;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One round of probing a suspect: directly, and through helpers on other nodes (SWIM: Das, Gupta, Motivala, DSN 2002,
 * section 3.1). With fewer helpers than wanted each probe is repeated, because one lost packet would
 * otherwise decide the round. A refusal ends the round at once, since it
 * comes from the subject's own host. Not thread-safe; the caller sends the probes that {@link #due} returns.
 */
public final class ProbeRound {
    /** Minimum length of a round. */
    private static final long MIN_LENGTH_NANOS = Nanos.ofMillis(50);

    private static final int ROUND_TRIPS = 10;
    private static final int QUARTERS = 4;

    private final long nonce;
    private final long startNanos;
    private final long lengthNanos;
    private final List<MemberId> helpers;
    private final boolean fewHelpers;
    private int directSent;
    private boolean helpersAsked;
    private boolean accepted;
    private boolean notSent;
    private Optional<Outcome> outcome = Optional.empty();

    /** How a round ends. */
    public enum Outcome {
        /** The subject answered this member. */
        DIRECT,
        /** Only a helper got an answer: the subject is alive, and the direct link is bad. */
        INDIRECT,
        /**
         * The subject's host accepted the connection, but the process did not reply: it is starved of CPU or frozen.
         */
        ACCEPTED,
        /** This member could not send its probe, and no helper got an answer. */
        CANNOT_TELL,
        /** Neither this member nor a helper got an answer. */
        SILENT,
        /** The subject's host refused the connection: the process is gone. */
        REFUSED
    }

    /** A probe to send now. */
    public sealed interface Action {}

    /** Probe the subject. */
    public record DirectProbe() implements Action {}

    /** Ask the helper to probe the subject. */
    public record IndirectProbe(MemberId helper) implements Action {}

    /**
     * Creates a round that begins now.
     *
     * @param helpers the members to ask for indirect probes
     * @param wantedHelpers how many helpers a full round has
     */
    public ProbeRound(long nonce, long nowNanos, long lengthNanos, List<MemberId> helpers, int wantedHelpers) {
        this.nonce = nonce;
        this.startNanos = nowNanos;
        this.lengthNanos = lengthNanos;
        this.helpers = List.copyOf(helpers);
        this.fewHelpers = helpers.size() < wantedHelpers;
    }

    /**
     * Returns the length of a round: ten round trips, at least 50 ms. Helpers are asked after a quarter of the round
     * and need five round trips.
     */
    public static long lengthNanos(long roundTripNanos) {
        return Math.max(MIN_LENGTH_NANOS, ROUND_TRIPS * roundTripNanos);
    }

    /** Returns whether this round-trip time makes a round longer than the minimum. */
    public static boolean isLong(long roundTripNanos) {
        return lengthNanos(roundTripNanos) > MIN_LENGTH_NANOS;
    }

    /** Returns the probes that are due and not yet sent. Ends the round when its time is over. */
    public List<Action> due(long nowNanos) {
        List<Action> actions = new ArrayList<>();
        if (outcome.isPresent()) {
            return actions;
        }
        long passed = nowNanos - startNanos;
        int directDue = repeats() ? (int) Math.min(QUARTERS, 1 + passed * QUARTERS / lengthNanos) : 1;
        boolean repeat = directSent < directDue;
        if (repeat) {
            directSent = directDue;
            actions.add(new DirectProbe());
        }
        if ((!helpersAsked || repeat) && !accepted && passed >= lengthNanos / QUARTERS) {
            helpersAsked = true;
            helpers.forEach(helper -> actions.add(new IndirectProbe(helper)));
        }
        if (outcome.isEmpty() && passed >= lengthNanos) {
            outcome = Optional.of(accepted ? Outcome.ACCEPTED : notSent ? Outcome.CANNOT_TELL : Outcome.SILENT);
        }
        return actions;
    }

    /** Returns when {@link #due} has something to do. */
    public long nextDeadlineNanos() {
        if (outcome.isPresent()) {
            return Nanos.NEVER;
        }
        boolean quarterMatters = (repeats() && directSent < QUARTERS) || (!helpersAsked && !accepted);
        int nextQuarter = repeats() ? Math.max(1, directSent) : 1;
        return quarterMatters && nextQuarter < QUARTERS
                ? startNanos + (lengthNanos * nextQuarter + QUARTERS - 1) / QUARTERS
                : startNanos + lengthNanos;
    }

    /**
     * Returns whether to repeat the probes. Repeats only cover packet loss, so they stop once the host accepts.
     */
    private boolean repeats() {
        return fewHelpers && !accepted;
    }

    /** Records an answer through a helper. This proves the subject alive, though a direct answer may still follow. */
    public void answeredThroughHelper() {
        if (outcome.isEmpty()) {
            outcome = Optional.of(Outcome.INDIRECT);
        }
    }

    /** Records that the subject's host accepted this member's connection. */
    public void accepted() {
        accepted = true;
    }

    /** Records that a direct probe was not sent. */
    public void notSent() {
        notSent = true;
    }

    /** Records that the subject's host refused the direct probe. */
    public void refused() {
        if (outcome.isEmpty()) {
            outcome = Optional.of(Outcome.REFUSED);
        }
    }

    /** Returns the outcome; empty while the round is in progress. */
    public Optional<Outcome> outcome() {
        return outcome;
    }

    /** Returns the helpers of this round. */
    public List<MemberId> helpers() {
        return helpers;
    }

    /** Returns the nonce that identifies answers to this round. */
    public long nonce() {
        return nonce;
    }

    /** Returns the start time of the round. */
    public long startNanos() {
        return startNanos;
    }

    /** Returns the maximum length of the round. */
    public long lengthNanos() {
        return lengthNanos;
    }
}
