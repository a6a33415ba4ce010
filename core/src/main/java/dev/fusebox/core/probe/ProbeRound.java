package dev.fusebox.core.probe;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One round of probing a suspect: directly, and through helpers on other nodes (SWIM: Das, Gupta, Motivala, DSN 2002, section 3.1).
 * With fewer helpers than wanted the direct probe is repeated. A refusal needs no second opinion: the subject's own host gave it. Not
 * thread-safe; its owner sends what {@link #due} asks for.
 */
public final class ProbeRound {
    /** The shortest round, whatever the round trip. */
    private static final long MIN_LENGTH_NANOS = Nanos.ofMillis(50);

    private static final int ROUND_TRIPS = 10;
    private static final int QUARTERS = 4;

    private final long nonce;
    private final long startNanos;
    private final long lengthNanos;
    private final List<MemberId> helpers;
    private final boolean repeatDirect;
    private int directSent;
    private boolean helpersAsked;
    private boolean accepted;
    private Optional<Outcome> outcome = Optional.empty();

    /** How a round ends. */
    public enum Outcome {
        /** The subject answered this member. */
        DIRECT,
        /** Only a helper got through: the link is bad, the subject lives. */
        INDIRECT,
        /** The subject's host took this member's connection, and its process said nothing: it waits for a processor, or is frozen. */
        ACCEPTED,
        /** Nobody got an answer. */
        SILENT,
        /** The subject's host refused the connection: the process is gone. */
        REFUSED
    }

    /** What to send now. */
    public sealed interface Action {}

    /** Probe the subject. */
    public record DirectProbe() implements Action {}

    /** Ask that helper to probe it. */
    public record IndirectProbe(MemberId helper) implements Action {}

    /**
     * A round that begins now.
     *
     * @param helpers whom to ask
     * @param wantedHelpers how many helpers a full round has
     */
    public ProbeRound(long nonce, long nowNanos, long lengthNanos, List<MemberId> helpers, int wantedHelpers) {
        this.nonce = nonce;
        this.startNanos = nowNanos;
        this.lengthNanos = lengthNanos;
        this.helpers = List.copyOf(helpers);
        this.repeatDirect = helpers.size() < wantedHelpers;
    }

    /** How long a round lasts: ten round trips, at least 50 ms. A helper is asked after a quarter, and needs five of them. */
    public static long lengthNanos(long roundTripNanos) {
        return Math.max(MIN_LENGTH_NANOS, ROUND_TRIPS * roundTripNanos);
    }

    /** Whether a round at that distance lasts longer than the shortest. */
    public static boolean isLong(long roundTripNanos) {
        return lengthNanos(roundTripNanos) > MIN_LENGTH_NANOS;
    }

    /** What is to be sent by now and was not sent yet; closes the round when its time is over. */
    public List<Action> due(long nowNanos) {
        List<Action> actions = new ArrayList<>();
        if (outcome.isPresent()) {
            return actions;
        }
        long passed = nowNanos - startNanos;
        int directDue = repeatsDirect() ? (int) Math.min(QUARTERS, 1 + passed * QUARTERS / lengthNanos) : 1;
        if (directSent < directDue) {
            directSent = directDue;
            actions.add(new DirectProbe());
        }
        if (!helpersAsked && !accepted && passed >= lengthNanos / QUARTERS) {
            helpersAsked = true;
            helpers.forEach(helper -> actions.add(new IndirectProbe(helper)));
        }
        if (outcome.isEmpty() && passed >= lengthNanos) {
            outcome = Optional.of(accepted ? Outcome.ACCEPTED : Outcome.SILENT);
        }
        return actions;
    }

    /** When {@link #due} has something to do. */
    public long nextDeadlineNanos() {
        if (outcome.isPresent()) {
            return Nanos.NEVER;
        }
        boolean quarterMatters = (repeatsDirect() && directSent < QUARTERS) || (!helpersAsked && !accepted);
        int nextQuarter = repeatsDirect() ? Math.max(1, directSent) : 1;
        return quarterMatters && nextQuarter < QUARTERS
                ? startNanos + (lengthNanos * nextQuarter + QUARTERS - 1) / QUARTERS
                : startNanos + lengthNanos;
    }

    /** A lost segment is the one reason to ask again, and helpers find nothing new: the host is there. */
    private boolean repeatsDirect() {
        return repeatDirect && !accepted;
    }

    /** The subject's answer came through a helper; a direct one may still come, but life is proven. */
    public void answeredThroughHelper() {
        if (outcome.isEmpty()) {
            outcome = Optional.of(Outcome.INDIRECT);
        }
    }

    /** The subject's host took this member's connection. */
    public void accepted() {
        accepted = true;
    }

    /** The subject's host refused the direct probe. */
    public void refused() {
        if (outcome.isEmpty()) {
            outcome = Optional.of(Outcome.REFUSED);
        }
    }

    /** How it ended, once it did. */
    public Optional<Outcome> outcome() {
        return outcome;
    }

    /** The helpers of this round. */
    public List<MemberId> helpers() {
        return helpers;
    }

    /** Tells this round's answers from others'. */
    public long nonce() {
        return nonce;
    }

    /** When it began. */
    public long startNanos() {
        return startNanos;
    }

    /** How long it lasts at most. */
    public long lengthNanos() {
        return lengthNanos;
    }
}
