package dev.fusebox.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Tells one agent when the last of this JVM's open marks ends, from a daemon thread, so that a caller never waits for
 * the agent. It repeats that while a mark is open, because an agent that restarts forgets its marks. Thread-safe.
 */
final class BusySender {
    private static final Duration LONGEST = Duration.ofDays(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long REPEAT_MILLIS = 2_000;
    private static final Map<URI, BusySender> BY_ENDPOINT = new ConcurrentHashMap<>();

    private final URI endpoint;
    private final String id = Long.toHexString(ThreadLocalRandom.current().nextLong());
    private final Map<Long, Long> endNanosByMark = new HashMap<>();
    private long marks;
    private boolean changed;

    /** Only the sending thread uses this. */
    private boolean warned;

    private BusySender(URI endpoint) {
        this.endpoint = endpoint;
    }

    /** Returns the sender for that agent. Its thread starts with the first mark. */
    static BusySender to(URI endpoint) {
        return BY_ENDPOINT.computeIfAbsent(endpoint, BusySender::new);
    }

    synchronized Busy begin(Duration length) {
        long mark = marks++;
        if (mark == 0) {
            Thread.ofPlatform().name("fusebox-busy").daemon().start(this::run);
        }
        endNanosByMark.put(mark, System.nanoTime() + (length.compareTo(LONGEST) < 0 ? length : LONGEST).toNanos());
        changed = true;
        notifyAll();
        return new Busy(() -> end(mark));
    }

    private synchronized void end(long mark) {
        changed |= endNanosByMark.remove(mark) != null;
        notifyAll();
    }

    private void run() {
        boolean repeat = false;
        while (true) {
            try {
                long seconds = awaitNext(repeat);
                repeat = !send(seconds) || seconds > 0;
            } catch (InterruptedException ignored) {
                // The application may interrupt all of its threads, and still mark work afterwards.
            }
        }
    }

    /** Waits for a change or for the next repetition, and returns the seconds until the last mark ends. */
    private synchronized long awaitNext(boolean repeat) throws InterruptedException {
        while (!changed) {
            wait(repeat ? REPEAT_MILLIS : 0);
            changed |= repeat;
        }
        changed = false;
        long nowNanos = System.nanoTime();
        endNanosByMark.values().removeIf(endNanos -> endNanos - nowNanos <= 0);
        return endNanosByMark.values().stream()
                .mapToLong(endNanos -> Math.ceilDiv(endNanos - nowNanos, 1_000_000_000L))
                .max()
                .orElse(0);
    }

    /** Returns false if another try may succeed. */
    private boolean send(long seconds) {
        String body = "{\"id\":\"" + id + "\",\"seconds\":" + seconds + "}";
        try (Exchange exchange = Exchange.call(endpoint, "POST", "/v1/busy", body, TIMEOUT)) {
            int status = exchange.status();
            // An agent without the route burns no lifeless job either.
            if (status / 100 != 2 && status != 404) {
                warnOnce("it answers with status " + status);
            }
            return status != 429 && status < 500;
        } catch (IOException | IllegalArgumentException broken) {
            warnOnce(String.valueOf(broken.getMessage()));
            // An agent that does not run has no mark to end.
            return broken instanceof ConnectException;
        }
    }

    private void warnOnce(String problem) {
        if (!warned) {
            warned = true;
            System.getLogger("dev.fusebox.client")
                    .log(
                            System.Logger.Level.WARNING,
                            "cannot mark silent work at the agent at " + endpoint + ": " + problem
                                    + "; the program goes on, and the client tries again while the work lasts");
        }
    }
}
