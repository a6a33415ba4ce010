package dev.fusebox.operator.leader;

import java.util.Optional;

/** Stores the Lease. Every call is one request with a deadline, without retries. */
public interface LeaseStore {
    /** Returns the current Lease; empty if there is none. */
    Optional<LeaseRecord> read() throws Unavailable;

    /**
     * Writes the Lease if it still has the given version.
     *
     * @param over the version to replace; empty to create the Lease
     * @return the written Lease; empty on a conflict
     */
    Optional<LeaseRecord> write(LeaseRecord claim, Optional<String> over) throws Unavailable;

    /** The request timed out or failed. */
    final class Unavailable extends Exception {
        private static final long serialVersionUID = 1L;

        /** Creates the exception. */
        public Unavailable(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
