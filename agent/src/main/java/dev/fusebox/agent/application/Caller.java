package dev.fusebox.agent.application;

/**
 * The process behind a lifeline or a request.
 *
 * @param process an id that the process chose; empty if it sent none
 * @param supervisor whether it is {@code fusebox-run}, which also speaks for the processes of its command
 */
public record Caller(String process, boolean supervisor) {
    /** Returns whether this caller's requests apply to the lifelines of the other. */
    boolean speaksFor(Caller other) {
        return process.isEmpty() || equals(other) || (supervisor && !other.supervisor);
    }
}
