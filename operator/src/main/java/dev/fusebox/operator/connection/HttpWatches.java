package dev.fusebox.operator.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks after watches over plain HTTP, to which fabric8 falls back when a WebSocket is refused with 200 or 503. They
 * have no pings, so a quiet one is ended, and fabric8 resumes it from its last resource version. Thread-safe.
 */
public record HttpWatches(WatchMonitor watches) implements Interceptor {
    /** Leaves time to connect again before the watch counts as stale. */
    private static final int QUIET_TICKS = 3;

    static boolean isWatch(HttpRequest request) {
        return String.valueOf(request.uri().getQuery()).contains("watch=true");
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        return isWatch(request)
                ? new Lines(consumer, new SilenceTimer(watches, request.uri().getPath()))
                : consumer;
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public void after(
            HttpRequest request, HttpResponse<?> response, AsyncBody.@Nullable Consumer<List<ByteBuffer>> consumer) {
        Lines lines = consumer == null ? null : consumer.unwrap(Lines.class);
        if (lines != null && response.isSuccessful() && response.body() instanceof AsyncBody body) {
            body.done().whenComplete((all, fault) -> lines.timer.stop());
            lines.timer.start(silentTicks -> {
                if (silentTicks >= QUIET_TICKS) {
                    body.cancel();
                }
            });
            // Without a first chunk, fabric8 would report the watch as not connected.
            lines.consume(List.of(), body);
        }
    }

    /**
     * Passes on whole lines, with JSON escapes for all but ASCII. fabric8 decodes each chunk alone, and adds a NUL for
     * each further byte of a character, so that the next event cannot be parsed.
     */
    private static final class Lines implements AsyncBody.Consumer<List<ByteBuffer>> {
        private static final char LAST_ASCII = 127;

        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private final AsyncBody.Consumer<List<ByteBuffer>> watch;
        private final SilenceTimer timer;

        Lines(AsyncBody.Consumer<List<ByteBuffer>> watch, SilenceTimer timer) {
            this.watch = watch;
            this.timer = timer;
        }

        @Override
        public synchronized void consume(List<ByteBuffer> chunks, AsyncBody body) {
            timer.heard();
            StringBuilder complete = new StringBuilder();
            for (ByteBuffer chunk : chunks) {
                while (chunk.hasRemaining()) {
                    byte next = chunk.get();
                    line.write(next);
                    if (next == '\n') {
                        escape(line.toString(StandardCharsets.UTF_8), complete);
                        line.reset();
                    }
                }
            }
            try {
                watch.consume(List.of(StandardCharsets.US_ASCII.encode(complete.toString())), body);
            } catch (Exception fault) {
                body.done().completeExceptionally(fault);
                body.cancel();
            }
        }

        private static void escape(String json, StringBuilder into) {
            for (int i = 0; i < json.length(); i++) {
                char next = json.charAt(i);
                if (next <= LAST_ASCII) {
                    into.append(next);
                } else {
                    into.append("\\u").append(HexFormat.of().toHexDigits(next));
                }
            }
        }
    }
}
