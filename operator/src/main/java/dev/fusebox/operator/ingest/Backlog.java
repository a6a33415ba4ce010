package dev.fusebox.operator.ingest;

import java.util.concurrent.Executor;

/**
 * Finds out whether agents' messages wait long for their reader, and then acknowledges ahead of it.
 *
 * <p>An agent whose burn is not acknowledged within 5 s takes the operator for lost. It connects again and repeats all
 * its reports, which lengthens the backlog for the others. After a lost zone, thousands would do so again and again.
 */
final class Backlog {
    static final long CHECK_MILLISECONDS = 1_000;

    /** The checks from one round of acknowledgements to the next. */
    private static final int CHECKS_PER_ROUND = 3;

    private final Executor readers;
    private final Runnable acknowledgeAll;
    private volatile boolean markerWaits;
    private int checksSinceRound = CHECKS_PER_ROUND;

    Backlog(Executor readers, Runnable acknowledgeAll) {
        this.readers = readers;
        this.acknowledgeAll = acknowledgeAll;
    }

    /** Looks whether the readers have reached the marker of an earlier check. One thread calls it every second. */
    void check() {
        checksSinceRound = Math.min(checksSinceRound + 1, CHECKS_PER_ROUND);
        if (!markerWaits) {
            markerWaits = true;
            readers.execute(() -> markerWaits = false);
        } else if (checksSinceRound == CHECKS_PER_ROUND) {
            checksSinceRound = 0;
            acknowledgeAll.run();
        }
    }
}
