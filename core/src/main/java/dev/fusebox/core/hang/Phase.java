package dev.fusebox.core.hang;

/** How far a job has come in its epoch, by the evidence that a pause is judged on. */
enum Phase {
    /** The members load and compile at their own pace. */
    STARTING,
    /** A pause is reported, but it could still be a part of the start. */
    STEADY,
    /** The limits for a named member and for ranks that all wait apply. */
    TRAINED
}
