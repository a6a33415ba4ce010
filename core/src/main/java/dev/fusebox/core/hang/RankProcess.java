package dev.fusebox.core.hang;

/**
 * What one process of the job does, as its probe sees it.
 *
 * @param stillMillis time since one of its process groups moved
 * @param location file and line of the main thread; may be empty
 * @param operation the oldest open collective, or else whatever the process waits in
 * @param usual what the process did at this point of earlier steps, if that was something else
 */
public record RankProcess(
        int rank, int pid, State state, long stillMillis, String location, Operation operation, Operation usual) {
    /** The longest name of a process group or an operation. */
    public static final int MAX_NAME = 48;

    public static final int MAX_LOCATION = 96;

    /** Whether a process waits for others. */
    public enum State {
        /** It has moved lately, or its probe cannot tell. */
        MOVING,
        WAITING,
        /** It has no open operation, and is in the program's own code. */
        WORKING,
        /** It has an open operation, but its main thread is known to do something else. */
        ELSEWHERE,
        /** Its probe does not report, as when native code holds the interpreter's lock. It may wait, or not. */
        SILENT,
        /** A signal or a debugger has stopped it. */
        STOPPED
    }

    /**
     * An operation between ranks. All parts but the name are empty or 0 unless it is a collective.
     *
     * @param shape the sizes of the tensors, if they must be equal on all ranks
     */
    public record Operation(String name, String group, int groupSize, long sequence, String shape) {
        public static final Operation NONE = new Operation("", "", 0, 0, "");

        boolean isCollective() {
            return !group.isEmpty();
        }

        /** Ignores the sequence number, which is unknown for a rank's usual operation. */
        boolean isLike(Operation other) {
            return isCollective() && group.equals(other.group) && name.equals(other.name);
        }
    }

    RankProcess stillFor(long millis) {
        return new RankProcess(rank, pid, state, millis, location, operation, usual);
    }
}
