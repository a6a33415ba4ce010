package dev.fusebox.core.fuse;

import dev.fusebox.core.cut.VerdictKind;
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
 */
public record BurnCause(
        Kind kind,
        Optional<VerdictKind> verdict,
        List<MemberId> subjects,
        MemberId origin,
        String detail,
        boolean uncorroborated,
        Trigger trigger) {
    /** Enough to name a node's pods. */
    public static final int MAX_SUBJECTS = 32;

    /** Enough for a line. */
    public static final int MAX_DETAIL_LENGTH = 256;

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

    public BurnCause {
        subjects = List.copyOf(subjects.subList(0, Math.min(subjects.size(), MAX_SUBJECTS)));
        detail = detail.length() <= MAX_DETAIL_LENGTH ? detail : detail.substring(0, MAX_DETAIL_LENGTH);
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
