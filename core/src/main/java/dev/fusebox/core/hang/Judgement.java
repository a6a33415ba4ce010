package dev.fusebox.core.hang;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.MemberId;
import java.util.Optional;

/**
 * What follows from a pause.
 *
 * @param record what the members learn if the pause ends now
 * @param burn present if a limit has run out
 */
record Judgement(Progress.State state, Optional<Hang> hang, PauseHistory.Pause record, Optional<Burn> burn) {
    record Burn(Naming.Kind kind, Optional<BurnCause.Lifeless> lifeless) {}

    static Judgement of(Progress.State state) {
        return of(state, PauseHistory.Pause.NONE);
    }

    static Judgement of(Progress.State state, PauseHistory.Pause record) {
        return new Judgement(state, Optional.empty(), record, Optional.empty());
    }

    static Judgement of(Hang hang, PauseHistory.Pause record) {
        Progress.State state = hang.members().isEmpty() ? Progress.State.NO_MEMBER_NAMED : Progress.State.MEMBER_HANGS;
        return new Judgement(state, Optional.of(hang), record, Optional.empty());
    }

    Judgement burning(Naming.Kind kind, Optional<BurnCause.Lifeless> lifeless) {
        return new Judgement(state, hang, record, Optional.of(new Burn(kind, lifeless)));
    }

    Judgement withoutBurn() {
        return new Judgement(state, hang, record, Optional.empty());
    }

    /** Returns whether this has no report, or lacks the name that the other report has. */
    boolean saysLessThan(Judgement report) {
        return burn.isEmpty()
                && (hang.isEmpty() || (report.state == Progress.State.MEMBER_HANGS && state != report.state));
    }

    /** The cause is a signal, because that kind opens no case for a repair. */
    Optional<BurnCause> cause(MemberId origin) {
        return burn.map(due -> BurnCause.hang(
                hang.orElseThrow().members(),
                origin,
                HangComposer.burnDetail(due.kind(), hang.orElseThrow(), due.lifeless()),
                due.lifeless()));
    }
}
