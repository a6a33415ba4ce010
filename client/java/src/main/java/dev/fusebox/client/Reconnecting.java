package dev.fusebox.client;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Reads lines from a stream, and reopens the stream when it breaks, with full-jitter backoff that doubles from 50 ms to
 * 2 s. Once the agent has been reached, retries outlast a crash loop's backoff; before that, they end after a few
 * seconds. For one reading thread; other threads may call {@link #close}.
 */
final class Reconnecting implements Closeable {
    static final Duration PATIENCE_AT_FIRST = Duration.ofSeconds(3);
    static final Duration PATIENCE_LATER = Duration.ofMinutes(6);

    /**
     * Read timeout; the agent sends a keep-alive every 10 s. Opening the stream has the same timeout: if the client
     * gave up early, a CPU-starved agent would see a lifeline open and close, and report a failure.
     */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private static final long SHORTEST_MILLIS = 50;
    private static final long LONGEST_MILLIS = 2000;

    /** Opens the stream within the timeout. */
    interface Opening {
        Exchange open(Duration timeout) throws IOException;
    }

    /** A clock that can sleep. */
    interface Time {
        long nanos();

        void sleep(long millis) throws InterruptedException;

        /** Returns the system's monotonic clock. */
        static Time real() {
            return new Time() {
                @Override
                public long nanos() {
                    return System.nanoTime();
                }

                @Override
                public void sleep(long millis) throws InterruptedException {
                    Thread.sleep(millis);
                }
            };
        }
    }

    private final Opening opening;
    private final ConnectionListener listener;
    private final RandomGenerator random;
    private final Time time;
    private volatile boolean closed;
    private volatile Optional<Exchange> exchange = Optional.empty();
    private Duration patience = PATIENCE_AT_FIRST;
    private boolean away;

    Reconnecting(Opening opening, ConnectionListener listener, RandomGenerator random, Time time) {
        this.opening = opening;
        this.listener = listener;
        this.random = random;
        this.time = time;
    }

    /**
     * Returns the next line. May be called again after an exception, and then retries for the full time again.
     *
     * @throws IllegalStateException if this reader is closed
     */
    String line() throws AgentException, InterruptedException {
        long beganNanos = time.nanos();
        for (int failures = 0; !closed; failures++) {
            try {
                Exchange open = opened();
                open.limit(SILENCE);
                String line = open.line().orElseThrow(() -> new EOFException("the agent closed it"));
                patience = PATIENCE_LATER;
                return line;
            } catch (IOException broken) {
                end(exchange);
                exchange = Optional.empty();
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (!closed) {
                    failed(AgentException.of("", broken), failures, time.nanos() - beganNanos);
                }
            }
        }
        throw new IllegalStateException("closed");
    }

    @Override
    public void close() {
        closed = true;
        end(exchange);
    }

    private Exchange opened() throws IOException {
        if (exchange.isPresent()) {
            return exchange.get();
        }
        Exchange fresh = opening.open(SILENCE);
        exchange = Optional.of(fresh);
        if (closed) {
            fresh.close();
        }
        away = false;
        listener.opened();
        return fresh;
    }

    private void failed(AgentException why, int failures, long sinceNanos) throws AgentException, InterruptedException {
        if (!away) {
            away = true;
            listener.lost(why);
        }
        if (sinceNanos >= patience.toNanos()) {
            throw why;
        }
        long ceiling = Math.min(LONGEST_MILLIS, SHORTEST_MILLIS << Math.min(failures, 10));
        time.sleep(random.nextLong(ceiling) + 1);
    }

    private static void end(Optional<Exchange> exchange) {
        try {
            if (exchange.isPresent()) {
                exchange.get().close();
            }
        } catch (IOException gone) {
            // The connection is discarded either way.
        }
    }
}
