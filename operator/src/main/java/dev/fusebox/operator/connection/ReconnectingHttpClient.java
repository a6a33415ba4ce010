package dev.fusebox.operator.connection;

import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.PushPromiseHandler;
import java.net.http.HttpTimeoutException;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that stops using all its connections when one of them times out. The JDK's client keeps an HTTP/2
 * connection after a timeout, and under HTTP/1.1 each dead connection in its pool costs another one. It cannot empty
 * that pool, so it is replaced as a whole. Requests and watches that are under way go on. Thread-safe.
 */
final class ReconnectingHttpClient extends HttpClient {
    private final Supplier<HttpClient> clients;
    private final WatchMonitor watches;
    private volatile HttpClient current;

    ReconnectingHttpClient(Supplier<HttpClient> clients, WatchMonitor watches) {
        this.clients = clients;
        this.watches = watches;
        this.current = clients.get();
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, BodyHandler<T> body) {
        return sendAsync(request, body, null);
    }

    /** Sends the request. One without a timeout for the response's headers gets that of the monitor. */
    @Override
    public synchronized <T> CompletableFuture<HttpResponse<T>> sendAsync(
            HttpRequest request, BodyHandler<T> body, @Nullable PushPromiseHandler<T> pushes) {
        HttpRequest limited = request.timeout().isPresent()
                ? request
                : HttpRequest.newBuilder(request, (name, value) -> true)
                        .timeout(watches.timeout())
                        .build();
        return replaceOnTimeout(current, current.sendAsync(limited, body, pushes));
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, BodyHandler<T> body) {
        throw new UnsupportedOperationException("fabric8 sends only asynchronously");
    }

    @Override
    public WebSocket.Builder newWebSocketBuilder() {
        return new WatchBuilder(current);
    }

    private <T> CompletableFuture<T> replaceOnTimeout(HttpClient used, CompletableFuture<T> response) {
        return response.whenComplete((answer, fault) -> {
            for (Throwable cause = fault; cause != null; cause = cause.getCause()) {
                if (cause instanceof HttpTimeoutException) {
                    replace(used);
                }
            }
        });
    }

    /** Replaces a client once, however many of its requests time out. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized void replace(HttpClient used) {
        if (used == current) {
            current = clients.get();
            used.shutdown();
        }
    }

    /** Opens a WebSocket with pings. */
    private final class WatchBuilder implements WebSocket.Builder {
        private final HttpClient client;
        private final WebSocket.Builder jdk;

        WatchBuilder(HttpClient client) {
            this.client = client;
            this.jdk = client.newWebSocketBuilder();
        }

        @Override
        public CompletableFuture<WebSocket> buildAsync(URI uri, WebSocket.Listener watch) {
            PingingListener pinging = new PingingListener(watch, uri.getPath(), watches, () -> replace(client));
            return replaceOnTimeout(client, jdk.buildAsync(uri, pinging));
        }

        @Override
        public WebSocket.Builder header(String name, String value) {
            jdk.header(name, value);
            return this;
        }

        @Override
        public WebSocket.Builder connectTimeout(Duration timeout) {
            jdk.connectTimeout(timeout);
            return this;
        }

        @Override
        public WebSocket.Builder subprotocols(String preferred, String... others) {
            jdk.subprotocols(preferred, others);
            return this;
        }
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return current.cookieHandler();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return current.connectTimeout();
    }

    @Override
    public Redirect followRedirects() {
        return current.followRedirects();
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return current.proxy();
    }

    @Override
    public SSLContext sslContext() {
        return current.sslContext();
    }

    @Override
    public SSLParameters sslParameters() {
        return current.sslParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return current.authenticator();
    }

    @Override
    public Version version() {
        return current.version();
    }

    @Override
    public Optional<Executor> executor() {
        return current.executor();
    }
}
