package dev.fusebox.client;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A fake agent that sends exactly the bytes that a test specifies: one script per connection, in order. */
final class TestingAgent implements AutoCloseable {
    /** Only a guard against a test that hangs. */
    private static final long GUARD_SECONDS = 30;

    /** One connection's answer; it is closed when this returns. */
    interface Script {
        void answer(OutputStream out) throws IOException;

        /** Returns whether the connection then stays open until the client closes it. */
        default boolean holds() {
            return false;
        }
    }

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final BlockingQueue<Script> scripts = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> closed = new LinkedBlockingQueue<>();
    private final Thread acceptor = new Thread(this::accept, "testing-agent");

    TestingAgent(Script... answers) throws IOException {
        scripts.addAll(List.of(answers));
        acceptor.setDaemon(true);
        acceptor.start();
    }

    /** Answers in the agent's way. */
    static Script json(int status, String body) {
        return text("HTTP/1.1 " + status + " X\r\nContent-Type: application/json\r\nContent-Length: "
                + body.getBytes(StandardCharsets.UTF_8).length + "\r\n\r\n" + body);
    }

    static Script text(String text) {
        return out -> out.write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Starts a streaming response with these pieces, and then breaks it off. */
    static Script stream(String... pieces) {
        StringBuilder body = new StringBuilder("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
        for (String piece : pieces) {
            body.append(Integer.toHexString(piece.length()))
                    .append("\r\n")
                    .append(piece)
                    .append("\r\n");
        }
        return text(body.toString());
    }

    /** Sends the response, and then stays silent until the client closes. */
    static Script held(Script begin) {
        return new Script() {
            @Override
            public void answer(OutputStream out) throws IOException {
                begin.answer(out);
            }

            @Override
            public boolean holds() {
                return true;
            }
        };
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getLocalPort();
    }

    Agent client() {
        return new Agent(endpoint(), Duration.ofSeconds(GUARD_SECONDS));
    }

    /** Opens a new connection to this fake. */
    Exchange open() throws IOException {
        URI address = URI.create("http://127.0.0.1:" + server.getLocalPort());
        return Exchange.stream(address, "/", "", Duration.ofSeconds(GUARD_SECONDS));
    }

    /**
     * Returns the next request: its first line, its Last-Event-ID if any, and its body. Marks a request that lacks the
     * client header.
     */
    String nextRequest() throws InterruptedException {
        return next(requests);
    }

    /** Waits until the client has closed a held connection. */
    void awaitClosed() throws InterruptedException {
        next(closed);
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private static String next(BlockingQueue<String> queue) throws InterruptedException {
        String one = queue.poll(GUARD_SECONDS, TimeUnit.SECONDS);
        if (one == null) {
            throw new AssertionError("nothing came");
        }
        return one;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket socket = server.accept();
                Thread thread = new Thread(() -> serve(socket), "testing-agent-connection");
                thread.setDaemon(true);
                thread.start();
            } catch (IOException ended) {
                return;
            }
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            requests.add(request(in));
            Script script = scripts.poll();
            if (script == null) {
                return;
            }
            script.answer(socket.getOutputStream());
            if (script.holds()) {
                awaitEnd(in);
                closed.add("closed");
            }
        } catch (IOException clientClosed) {
            closed.add("closed");
        }
    }

    private static void awaitEnd(BufferedReader in) {
        try {
            while (in.read() >= 0) {
                // Nothing more is expected.
            }
        } catch (IOException reset) {
            // An error also counts as a close.
        }
    }

    private static String request(BufferedReader in) throws IOException {
        String request = in.readLine();
        int length = 0;
        boolean namesClient = false;
        for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith("Content-Length: ")) {
                length = Integer.parseInt(line.substring(16));
            } else if (line.startsWith("Last-Event-ID: ")) {
                request += " behind " + line.substring(15);
            }
            namesClient |= line.equals("Fusebox-Client: java");
        }
        request += namesClient ? "" : " without Fusebox-Client: java";
        char[] body = new char[length];
        for (int read = 0; read < length; ) {
            read += in.read(body, read, length - read);
        }
        return (request.replace(" HTTP/1.1", "") + " " + new String(body)).strip();
    }
}
