package dev.fusebox.operator.connection;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Sets a deadline for the body of every API server response, except watches. The client's own timeout ends with the
 * headers, so a body that never arrives would block the caller for ever (fabric8io/kubernetes-client, issues 6909 and
 * 7299). Thread-safe.
 *
 * @param after time allowed from the headers to the end of the body
 */
public record ResponseDeadline(Duration after) implements Interceptor {
    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        if (!HttpWatches.isWatch(request) && response.body() instanceof AsyncBody body) {
            body.done().orTimeout(after.toNanos(), TimeUnit.NANOSECONDS).whenComplete((all, fault) -> {
                if (fault instanceof TimeoutException) {
                    body.cancel();
                }
            });
        }
    }
}
