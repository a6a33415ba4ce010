package dev.fusebox.agent.supervisor;

/**
 * When a supervisor must kill its command, whatever its grace.
 *
 * @param milliseconds the lease's length; 0 if the command needs none
 * @param endMilliseconds its end, unless the supervisor knows a later one. It counts from the supervisor's request, so
 *     an answer that is read late extends nothing
 */
public record HardLease(int milliseconds, long endMilliseconds) {
    public static final HardLease NONE = new HardLease(0, 0);
}
