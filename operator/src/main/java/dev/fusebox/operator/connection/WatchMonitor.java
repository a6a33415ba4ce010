package dev.fusebox.operator.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.net.HttpURLConnection;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows when each watch last heard from the API server, and when its informer last sent a request. A watch is named by
 * its path, at which the informer also lists. It counts from its first connection until it is forbidden. Thread-safe.
 */
public final class WatchMonitor implements Interceptor {
    private static final Logger LOG = LoggerFactory.getLogger(WatchMonitor.class);

    /** An informer that has no connection sends a request every few seconds, also while the API server is down. */
    static final Duration ABANDONED = Duration.ofMinutes(2);

    private final long timeoutNanos;
    private final LongSupplier clock;
    private final Map<String, Long> heardNanos = new HashMap<>();
    private final Map<String, Long> activeNanos = new HashMap<>();
    private volatile Current current;
    private boolean warned;

    /** The period in which all watches are up to date, as far as is known now. */
    private record Current(long fromNanos, long untilNanos) {}

    /**
     * Creates a monitor without watches.
     *
     * @param timeout how long a request or a watch may hear nothing
     * @param clock monotonic nanoseconds
     */
    public WatchMonitor(Duration timeout, LongSupplier clock) {
        this.timeoutNanos = timeout.toNanos();
        this.clock = clock;
        long now = clock.getAsLong();
        this.current = new Current(now, now + Long.MAX_VALUE / 2);
    }

    /** Returns how long a request or a watch may hear nothing. */
    public Duration timeout() {
        return Duration.ofNanos(timeoutNanos);
    }

    /**
     * Returns whether every watch has heard from the API server within the timeout. A watch that is new, or was
     * silent for longer, gets half a timeout to deliver what it missed. Takes constant time and no lock.
     */
    public boolean areCurrent() {
        Current known = current;
        long now = clock.getAsLong();
        return now - known.fromNanos >= 0 && now - known.untilNanos <= 0;
    }

    /** Returns the path of a watch that has no connection, and whose informer no longer asks for one. */
    public synchronized Optional<String> abandoned() {
        long now = clock.getAsLong();
        return activeNanos.entrySet().stream()
                .filter(watch -> now - watch.getValue() >= ABANDONED.toNanos())
                .map(Map.Entry::getKey)
                .findAny();
    }

    @Override
    public synchronized void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        activeNanos.replace(request.uri().getPath(), clock.getAsLong());
    }

    /** Forgets a forbidden watch. Otherwise one namespace that has lost its Role would hold up the repairs of all. */
    @Override
    public synchronized void after(
            HttpRequest request, HttpResponse<?> response, AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer) {
        if (response.code() == HttpURLConnection.HTTP_FORBIDDEN) {
            heardNanos.remove(request.uri().getPath());
            activeNanos.remove(request.uri().getPath());
        }
    }

    long nowNanos() {
        return clock.getAsLong();
    }

    /** Records that the watch heard from the API server at that time. Takes time linear in the number of watches. */
    synchronized void heard(String path, long atNanos) {
        long now = clock.getAsLong();
        Long before = heardNanos.put(path, atNanos);
        activeNanos.put(path, now);
        boolean catchesUp = before == null || atNanos - before > timeoutNanos;
        Map.Entry<String, Long> oldest =
                Collections.min(heardNanos.entrySet(), Comparator.comparingLong(watch -> watch.getValue() - now));
        current = new Current(catchesUp ? now + timeoutNanos / 2 : current.fromNanos, oldest.getValue() + timeoutNanos);
        boolean stale = now - current.untilNanos > 0;
        if (stale && !warned) {
            LOG.warn(
                    "watch of {} is out of date, so repairs wait until it is back; check the API server",
                    oldest.getKey());
        }
        warned = stale;
    }
}
