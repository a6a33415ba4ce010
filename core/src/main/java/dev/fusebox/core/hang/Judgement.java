package dev.fusebox.core.hang;

import java.util.Optional;

/**
 * What follows from a pause.
 *
 * @param record what the members learn if the pause ends now
 */
record Judgement(Progress.State state, Optional<Hang> hang, PauseHistory.Pause record, boolean burnDue) {
    static Judgement of(Progress.State state) {
        return of(state, PauseHistory.Pause.NONE);
    }

    static Judgement of(Progress.State state, PauseHistory.Pause record) {
        return new Judgement(state, Optional.empty(), record, false);
    }

    static Judgement of(Hang hang, PauseHistory.Pause record, boolean burnDue) {
        Progress.State state = hang.members().isEmpty() ? Progress.State.NO_MEMBER_NAMED : Progress.State.MEMBER_HANGS;
        return new Judgement(state, Optional.of(hang), record, burnDue);
    }

    Judgement withoutBurn() {
        return new Judgement(state, hang, record, false);
    }
}
