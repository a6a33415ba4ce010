package dev.fusebox.operator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Stands before a {@code TestingApi} on the loopback. It serves watches as WebSockets that answer pings, as the API
 * server does, and can make open connections go silent.
 */
final class TestingProxy implements AutoCloseable {
    private static final int TEXT = 0x81;
    private static final int PING = 0x89;
    private static final int PONG = 0x8a;

    /** By path: the status code with which WebSockets are refused. */
    final Map<String, Integer> refusedWebSockets = new ConcurrentHashMap<>();

    /** Requests that were sent into a silent connection. */
    final AtomicInteger lostRequests = new AtomicInteger();

    private final ServerSocket listening = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());
    private final List<Connection> open = new CopyOnWriteArrayList<>();
    private final int apiPort;

    private interface Work {
        void run() throws IOException, NoSuchAlgorithmException;
    }

    TestingProxy(int apiPort) throws IOException {
        this.apiPort = apiPort;
        inBackground(() -> {
            while (!listening.isClosed()) {
                Connection connection = new Connection(listening.accept());
                open.add(connection);
                inBackground(connection::serve);
            }
        });
    }

    Config config() {
        return new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + listening.getLocalPort())
                .build();
    }

    /** Silences the open connections whose last request contains that text. They stay open, and carry nothing. */
    void silence(String request) {
        open.stream().filter(one -> one.request.contains(request)).forEach(one -> one.silent = true);
    }

    int openConnections() {
        return open.size();
    }

    /** Returns the most pings that one open connection has answered. */
    int mostPings() {
        return open.stream().mapToInt(one -> one.pings.get()).max().orElse(0);
    }

    @Override
    public void close() throws IOException {
        listening.close();
        for (Connection connection : open) {
            connection.client.close();
        }
    }

    private static void inBackground(Work work) {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                work.run();
            } catch (IOException closed) {
                // One side has closed the connection.
            } catch (NoSuchAlgorithmException impossible) {
                throw new AssertionError(impossible);
            }
        });
    }

    private static Optional<String> header(String head, String name) {
        return Pattern.compile("(?im)^" + name + ": (.*)$")
                .matcher(head)
                .results()
                .findFirst()
                .map((MatchResult found) -> found.group(1));
    }

    private static String readHead(DataInputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            head.append((char) in.readUnsignedByte());
        }
        return head.toString();
    }

    private final class Connection {
        private final Socket client;
        private final AtomicInteger pings = new AtomicInteger();
        private volatile String request = "";
        private volatile boolean silent;

        Connection(Socket client) {
            this.client = client;
        }

        void serve() throws IOException, NoSuchAlgorithmException {
            try (client;
                    Socket api = new Socket(InetAddress.getLoopbackAddress(), apiPort)) {
                client.setTcpNoDelay(true);
                api.setTcpNoDelay(true);
                inBackground(() -> copy(api.getInputStream()));
                DataInputStream in = new DataInputStream(client.getInputStream());
                while (true) {
                    String head = readHead(in);
                    byte[] body = in.readNBytes(header(head, "Content-Length")
                            .map(Integer::parseInt)
                            .orElse(0));
                    request = head.split(" ", 3)[1];
                    Optional<String> key = header(head, "Sec-WebSocket-Key");
                    if (silent) {
                        lostRequests.incrementAndGet();
                    } else if (key.isPresent()) {
                        serveWebSocket(key.get(), in);
                        return;
                    } else {
                        api.getOutputStream().write(head.getBytes(UTF_8));
                        api.getOutputStream().write(body);
                    }
                }
            } finally {
                open.remove(this);
            }
        }

        private void serveWebSocket(String key, DataInputStream in) throws IOException, NoSuchAlgorithmException {
            Integer refusal = refusedWebSockets.get(request.replaceFirst("[?].*", ""));
            if (refusal != null) {
                send("HTTP/1.1 " + refusal + " Refused\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
                return;
            }
            try (Socket api = new Socket(InetAddress.getLoopbackAddress(), apiPort)) {
                // HTTP/1.0 has no chunks, so the body is one event in each line.
                api.getOutputStream().write(("GET " + request + " HTTP/1.0\r\n\r\n").getBytes(UTF_8));
                readHead(new DataInputStream(api.getInputStream()));
                byte[] accept = MessageDigest.getInstance("SHA-1")
                        .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(UTF_8));
                send("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(accept) + "\r\n\r\n");
                inBackground(() -> sendEvents(api.getInputStream()));
                while (in.readUnsignedByte() == PING || silent) {
                    // The length, which is short in a control frame, then the mask and the payload.
                    in.skipNBytes((in.readUnsignedByte() & 0x7f) + 4);
                    send(new byte[] {(byte) PONG, 0});
                    pings.incrementAndGet();
                }
            }
        }

        private void sendEvents(InputStream api) throws IOException {
            BufferedReader events = new BufferedReader(new InputStreamReader(api, UTF_8));
            for (String line = events.readLine(); line != null; line = events.readLine()) {
                // The padding makes every frame long enough for a length of two bytes.
                byte[] text = "%-126s".formatted(line).getBytes(UTF_8);
                send(ByteBuffer.allocate(4 + text.length)
                        .put((byte) TEXT)
                        .put((byte) 126)
                        .putShort((short) text.length)
                        .put(text)
                        .array());
            }
        }

        private void copy(InputStream api) throws IOException {
            byte[] buffer = new byte[8192];
            for (int length = api.read(buffer); length >= 0; length = api.read(buffer)) {
                send(Arrays.copyOf(buffer, length));
            }
        }

        private void send(String text) throws IOException {
            send(text.getBytes(UTF_8));
        }

        private synchronized void send(byte[] bytes) throws IOException {
            if (!silent) {
                client.getOutputStream().write(bytes);
            }
        }
    }
}
