package dev.fusebox.load.proxy;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/** The proxy's connections to the API server, which have no faults. Its methods block. Thread-safe. */
final class Upstream implements AutoCloseable {
    private static final Set<String> HOP_HEADERS =
            Set.of("connection", "content-length", "expect", "host", "transfer-encoding", "upgrade");

    private final URI server;
    private final SSLContext tls;
    private final HttpClient http;

    /** A request as the replica sent it. The target is the path with its query. */
    record Request(String method, String target, HttpHeaders headers, byte[] body) {}

    Upstream(URI server, Path authority) {
        this.server = server;
        try {
            tls = ((JdkSslContext) SslContextBuilder.forClient()
                            .sslProvider(SslProvider.JDK)
                            .trustManager(authority.toFile())
                            .build())
                    .context();
        } catch (SSLException unusable) {
            throw new UncheckedIOException(authority + " cannot be used", unusable);
        }
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build();
    }

    /** Returns whether the header belongs to the message, and not to one of its connections. */
    static boolean isPassedOn(String header) {
        return !HOP_HEADERS.contains(header.toLowerCase(Locale.ROOT));
    }

    /** Returns as soon as the response's headers have arrived. */
    HttpResponse<InputStream> send(Request request) throws IOException, InterruptedException {
        HttpRequest.Builder copy = HttpRequest.newBuilder(
                        URI.create("https://" + server.getAuthority() + request.target()))
                .method(request.method(), HttpRequest.BodyPublishers.ofByteArray(request.body()));
        request.headers().entries().stream()
                .filter(header -> isPassedOn(header.getKey()))
                .forEach(header -> copy.header(header.getKey(), header.getValue()));
        return http.send(copy.build(), HttpResponse.BodyHandlers.ofInputStream());
    }

    /** Sends the request that begins a WebSocket over a new connection, and returns that connection. */
    Socket upgrade(Request request) throws IOException {
        StringBuilder head = new StringBuilder(request.method() + " " + request.target() + " HTTP/1.1\r\n");
        request.headers().forEach(header -> head.append(header.getKey() + ": " + header.getValue() + "\r\n"));
        Socket socket = tls.getSocketFactory().createSocket(server.getHost(), server.getPort());
        socket.getOutputStream().write(head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1));
        return socket;
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
