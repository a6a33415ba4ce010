package dev.fusebox.agent;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.fusebox.agent.count.AgentCounters;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A whole agent in this process, as its application sees it. */
final class RunningAgent {
    /** Only a guard against a test that hangs. */
    private static final int GUARD_MILLISECONDS = 20_000;

    private final int localPort;
    final int healthPort;

    RunningAgent(String podAddress, String... arguments) throws Exception {
        try (Socket local = reservePort();
                Socket health = reservePort()) {
            localPort = local.getLocalPort();
            healthPort = health.getLocalPort();
            start(podAddress, arguments);
        }
    }

    private void start(String podAddress, String... arguments) throws Exception {
        List<String> all = new ArrayList<>(List.of(arguments));
        if (all.stream().noneMatch(argument -> argument.startsWith("--identity-dir"))) {
            all.add("--insecure");
        }
        all.addAll(List.of("--peer-port=0", "--local-port=" + localPort, "--health-port=" + healthPort));
        AgentOptions options = new AgentOptionsParser(new CommandLineArguments(all.toArray(String[]::new)))
                .options(Map.of("FUSEBOX_POD_UID", "self", "FUSEBOX_POD_IP", podAddress));
        AgentCounters counts = new AgentCounters();
        Agent.start(options, counts, new BackgroundWriter("files", counts), () -> {});
    }

    /** Sends a request such as {@code GET /v1/groups}, and returns the whole response. */
    String ask(String request, String... headers) throws IOException {
        try (Response response = open(request, headers)) {
            return String.join("\n", response.lines.lines().toList());
        }
    }

    /** Posts a body of ASCII characters, which the line ends of the request pad. */
    String post(String path, String body) throws IOException {
        return ask("POST " + path, "Content-Length: " + (body.length() + 4), "", body);
    }

    Response open(String request, String... headers) throws IOException {
        boolean namesClient = Stream.of(headers).anyMatch(header -> header.startsWith("Fusebox-Client:"));
        Stream<String> client = namesClient ? Stream.empty() : Stream.of("Fusebox-Client: test");
        return new Response(
                localPort, request, Stream.concat(client, Stream.of(headers)).toArray(String[]::new));
    }

    Response lifeline(String... headers) throws IOException {
        Response lifeline = open("GET /v1/lifeline", headers);
        lifeline.await("held");
        return lifeline;
    }

    Response events() throws IOException {
        Response events = open("GET /v1/events");
        events.event("snapshot");
        return events;
    }

    /** The kernel gives the port to no other socket, but a server can listen on it. */
    private static Socket reservePort() throws IOException {
        Socket reserved = new Socket();
        reserved.bind(null);
        reserved.setReuseAddress(true);
        return reserved;
    }

    /** The response to one request to 127.0.0.1, read line by line. */
    static final class Response implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader lines;

        Response(int port, String request, String... headers) throws IOException {
            socket = new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), port);
            socket.setSoTimeout(GUARD_MILLISECONDS);
            List<String> head = new ArrayList<>(List.of(request + " HTTP/1.1", "Connection: close"));
            head.addAll(List.of(headers));
            socket.getOutputStream().write((String.join("\r\n", head) + "\r\n\r\n").getBytes(UTF_8));
            lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
        }

        /** Returns the rest of the next line that has the prefix. */
        String await(String prefix) throws IOException {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.startsWith(prefix)) {
                    return line.substring(prefix.length());
                }
            }
            throw new AssertionError("the response ended before " + prefix);
        }

        /** Returns the data of the next event of that name. */
        String event(String name) throws IOException {
            await("event: " + name);
            return await("data: ");
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
