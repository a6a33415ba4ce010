package dev.fusebox.core.message;

/** What a member has promised while no operator has heard of its epoch's end. It only moves on to a later constant. */
public enum OutageStance {
    /** Nothing. It may yet report the burn as a witness. */
    WAITS,
    /** Its command has ended, and it will be no witness of this epoch, so the commands may step aside. */
    AGREES,
    /** The same, and its agent ends, so it answers no further question. */
    GONE
}
