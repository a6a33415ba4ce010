package dev.fusebox.client;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends this JVM's progress reports to one agent, from a daemon thread, so that a caller never waits for the agent.
 * While a report is unanswered, only the latest one is kept. Thread-safe.
 */
final class ProgressSender {
    static final long NO_STEP = -1;

    /** How long an exit, or a call that must follow the last report, waits for an agent that does not answer. */
    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    /** A stopped agent that goes on could read an abandoned step after a later one, so a request is never given up. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(365);

    private static final long RETRY_MILLIS = 250;

    /** All clients of one agent share a sender, which keeps their reports in order. */
    private static final Map<URI, ProgressSender> BY_ENDPOINT = new ConcurrentHashMap<>();

    private final URI endpoint;
    private final Thread sending = new Thread(null, this::run, "fusebox-progress", 0, false);
    private final Thread atExit = new Thread(null, this::flush, "fusebox-progress-exit", 0, false);
    private boolean started;
    private Duration flushTimeout = FLUSH_TIMEOUT;

    private long step = NO_STEP;

    // Reports are numbered from 1: the latest one, the latest with a step, and the latest whose request has ended.
    private long reported;
    private long reportedWithStep;
    private long tried;

    /** Only the sending thread uses this. */
    private boolean warned;

    private ProgressSender(URI endpoint) {
        this.endpoint = endpoint;
        sending.setDaemon(true);
    }

    /** Returns the sender for that agent. Its thread starts with the first report. */
    static ProgressSender to(URI endpoint) {
        return BY_ENDPOINT.computeIfAbsent(endpoint, ProgressSender::new);
    }

    /** Stores a report, with a step or with {@link #NO_STEP}. */
    synchronized void report(long newStep) {
        reported++;
        if (newStep != NO_STEP) {
            step = newStep;
            reportedWithStep = reported;
        }
        if (!started) {
            started = true;
            sending.start();
            flushAtExit();
        }
        notifyAll();
    }

    /** For tests, which must not depend on the machine's speed. */
    synchronized void setFlushTimeout(Duration timeout) {
        flushTimeout = timeout;
    }

    /** Waits briefly until the reports so far are answered or have failed. An interrupt stays set. */
    synchronized void flush() {
        long wanted = reported;
        long endNanos = System.nanoTime() + flushTimeout.toNanos();
        boolean interrupted = false;
        for (long left = flushTimeout.toNanos(); tried < wanted && left > 0; left = endNanos - System.nanoTime()) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        long confirmed = 0;
        while (true) {
            try {
                confirmed = sendNext(confirmed);
            } catch (InterruptedException ignored) {
                // The application may interrupt all of its threads, and still report afterwards.
            }
        }
    }

    /** Sends the latest report once there is one after the confirmed one, and returns the latest confirmed one. */
    private long sendNext(long confirmed) throws InterruptedException {
        long number;
        long sentStep;
        synchronized (this) {
            while (reported == confirmed) {
                wait();
            }
            number = reported;
            sentStep = reportedWithStep > confirmed ? step : NO_STEP;
        }
        boolean ended = send(sentStep);
        synchronized (this) {
            tried = number;
            notifyAll();
        }
        if (ended) {
            return number;
        }
        Thread.sleep(RETRY_MILLIS);
        return confirmed;
    }

    /** Returns false if another try may succeed. */
    private boolean send(long sentStep) {
        String body = sentStep == NO_STEP ? "" : "{\"step\":" + sentStep + "}";
        try (Exchange exchange = Exchange.call(endpoint, "POST", "/v1/progress", body, NO_TIMEOUT)) {
            int status = exchange.status();
            if (status / 100 == 2) {
                warned = false;
            } else {
                warnOnce("it answers with status " + status);
            }
            return status != 429 && status < 500;
        } catch (IOException | IllegalArgumentException broken) {
            warnOnce(String.valueOf(broken.getMessage()));
            return false;
        }
    }

    private void warnOnce(String problem) {
        if (!warned) {
            warned = true;
            System.getLogger("dev.fusebox.client")
                    .log(
                            System.Logger.Level.WARNING,
                            "cannot report progress to the agent at " + endpoint + ": " + problem
                                    + "; the program goes on, and so do the reports");
        }
    }

    private void flushAtExit() {
        try {
            Runtime.getRuntime().addShutdownHook(atExit);
        } catch (IllegalStateException alreadyShuttingDown) {
            // The caller is a shutdown hook, and the JVM halts when it returns.
            flush();
        }
    }
}
