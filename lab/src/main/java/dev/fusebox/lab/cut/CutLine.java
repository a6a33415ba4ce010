package dev.fusebox.lab.cut;

import dev.fusebox.core.roster.MemberId;
import java.util.Set;

/** One line of input. */
public sealed interface CutLine {
    /** Sets the observers of the subject. */
    record Observers(MemberId subject, Set<MemberId> observers) implements CutLine {}

    /** The observer cannot reach the subject. */
    record Vote(MemberId observer, MemberId subject) implements CutLine {}

    /** The subject answered the observer. */
    record Vouch(MemberId observer, MemberId subject) implements CutLine {}

    /** The observer withdraws its statement. */
    record Withdraw(MemberId observer, MemberId subject) implements CutLine {}

    /** Advances the clock. */
    record Time(long nanos) implements CutLine {}
}
