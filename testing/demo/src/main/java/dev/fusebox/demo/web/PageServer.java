package dev.fusebox.demo.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.fusebox.demo.group.FaultRunner;
import dev.fusebox.demo.group.LocalGroup;
import dev.fusebox.demo.network.Loopback;
import java.io.IOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Serves the page on loopback, below a random token. The token keeps out other users and web sites; the check of the
 * Host header keeps out a site whose name resolves to loopback.
 */
public final class PageServer {
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
            + " img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final Map<String, String> HEADERS = Map.of(
            "Content-Security-Policy", POLICY,
            "Referrer-Policy", "no-referrer",
            "X-Content-Type-Options", "nosniff",
            "Cache-Control", "no-store");
    private static final Pattern ASSET = Pattern.compile("[a-z-]+(/[a-z-]+)?\\.(js|css)");
    private static final int TOKEN_BYTES = 16;

    private final String base = "/" + token() + "/";
    private final Path files;
    private final FactStream facts;
    private final FaultRoute buttons;
    private final HttpServer server;
    private final int port;

    /**
     * Starts listening.
     *
     * @param wantedPort 0 for any
     * @param files the folder with the page's sources
     */
    public PageServer(int wantedPort, Path files, LocalGroup group, FaultRunner faults) throws IOException {
        this.files = files;
        facts = new FactStream(group, faults);
        buttons = new FaultRoute(group, faults);
        server = listen(wantedPort);
        port = server.getAddress().getPort();
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    /** Closes all connections. */
    public void stop() {
        server.stop(0);
    }

    public String url() {
        return "http://" + Loopback.IP + ":" + port + base;
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            HEADERS.forEach(exchange.getResponseHeaders()::set);
            String path = exchange.getRequestURI().getRawPath();
            if (hasOwnHost(exchange) && hasToken(path)) {
                route(exchange, path.substring(base.length()));
            } else {
                Answer.refusal(403, "Open the whole address that ./fusebox demo --web printed.")
                        .send(exchange);
            }
        }
    }

    private void route(HttpExchange exchange, String path) throws IOException {
        String method = path.equals("fault") ? "POST" : "GET";
        if (!exchange.getRequestMethod().equals(method)) {
            exchange.getResponseHeaders().set("Allow", method);
            Answer.refusal(405, "This address takes only " + method + ".").send(exchange);
            return;
        }
        switch (path) {
            case "" -> new Answer(200, "text/html", Files.readString(files.resolve("index.html"))).send(exchange);
            case "events" -> facts.serve(exchange);
            case "fault" -> buttons.answer(exchange.getRequestURI()).send(exchange);
            default -> asset(path).send(exchange);
        }
    }

    private Answer asset(String path) throws IOException {
        if (!ASSET.matcher(path).matches() || !Files.isRegularFile(files.resolve(path))) {
            return Answer.refusal(404, "The page has no such file.");
        }
        return new Answer(
                200, path.endsWith(".js") ? "text/javascript" : "text/css", Files.readString(files.resolve(path)));
    }

    private boolean hasOwnHost(HttpExchange exchange) {
        String host = exchange.getRequestHeaders().getFirst("Host");
        return Stream.of(Loopback.IP, "localhost").anyMatch(name -> (name + ":" + port).equals(host));
    }

    private boolean hasToken(String path) {
        return MessageDigest.isEqual(
                base.getBytes(StandardCharsets.UTF_8),
                Arrays.copyOf(path.getBytes(StandardCharsets.UTF_8), base.length()));
    }

    private static HttpServer listen(int port) throws IOException {
        try {
            return HttpServer.create(Loopback.address(port), 0);
        } catch (BindException taken) {
            throw new IOException(
                    "cannot listen on port " + port + " (" + taken.getMessage() + "): choose another --port", taken);
        }
    }

    private static String token() {
        byte[] bytes = new byte[TOKEN_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
