package dev.fusebox.core.fuse;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Optional;

/**
 * Why a fuse burnt.
 *
 * @param kind the category of the cause
 * @param verdict the kind of verdict, for {@link Kind#VERDICT}
 * @param subjects the members concerned, at most {@value #MAX_SUBJECTS}
 * @param origin the member that burnt first, as far as known
 * @param detail human-readable text, at most {@value #MAX_DETAIL_LENGTH} characters, cut if longer
 * @param uncorroborated whether the evidence is enough for a burn only, and never for a repair
 * @param lifeless present if the job showed no sign of life
 */
public record BurnCause(
        Kind kind,
        Optional<VerdictKind> verdict,
        List<MemberId> subjects,
        MemberId origin,
        String detail,
        boolean uncorroborated,
        Trigger trigger,
        Optional<Lifeless> lifeless) {
    /** Enough to name a node's pods. */
    public static final int MAX_SUBJECTS = 32;

    /** Enough for a line. */
    public static final int MAX_DETAIL_LENGTH = 256;

    /** The detail of a burn for a rank that leaves with work left. */
    public static final String DEPARTURE = "it leaves, and the job needs its rank";

    /** The categories of causes. */
    public enum Kind {
        /** A verdict about a member. */
        VERDICT,
        /** An application, a supervisor or an agent requested the burn. */
        SIGNAL,
        /** Not all members acknowledged the roster in time. */
        NOT_FORMED,
        /** A peer no longer knows the epoch. */
        EPOCH_LOST,
        /** The epoch had burnt elsewhere, and its cause is no longer known. */
        TOMBSTONE
    }

    /**
     * A pause without a sign of life.
     *
     * @param place where the job stood: file and line, or a stand-in
     * @param limitSeconds the limit that ran out
     * @param learntSeconds the floor of the limit from now on
     */
    public record Lifeless(String place, int limitSeconds, int learntSeconds) {
        /** Returns what later epochs learn from this burn. */
        public LearntLimit lesson() {
            return new LearntLimit(learntSeconds, List.of(place));
        }
    }

    public BurnCause {
        subjects = List.copyOf(subjects.subList(0, Math.min(subjects.size(), MAX_SUBJECTS)));
        detail = detail.length() <= MAX_DETAIL_LENGTH ? detail : detail.substring(0, MAX_DETAIL_LENGTH);
    }

    /** Creates a cause other than a lifeless job. */
    public BurnCause(
            Kind kind,
            Optional<VerdictKind> verdict,
            List<MemberId> subjects,
            MemberId origin,
            String detail,
            boolean uncorroborated,
            Trigger trigger) {
        this(kind, verdict, subjects, origin, detail, uncorroborated, trigger, Optional.empty());
    }

    /** Creates the cause of a hang. */
    public static BurnCause hang(List<MemberId> subjects, MemberId origin, String detail, Optional<Lifeless> lifeless) {
        return new BurnCause(Kind.SIGNAL, Optional.empty(), subjects, origin, detail, false, Trigger.HANG, lifeless);
    }

    /** Creates a cause without a verdict. */
    public static BurnCause of(Kind kind, List<MemberId> subjects, MemberId origin, String detail) {
        Trigger trigger = kind == Kind.SIGNAL ? Trigger.REQUESTED : Trigger.NONE;
        return new BurnCause(kind, Optional.empty(), subjects, origin, detail, false, trigger);
    }

    /** Creates the cause of a signal. */
    public static BurnCause signal(Trigger trigger, List<MemberId> subjects, MemberId origin, String detail) {
        return new BurnCause(Kind.SIGNAL, Optional.empty(), subjects, origin, detail, false, trigger);
    }
}
