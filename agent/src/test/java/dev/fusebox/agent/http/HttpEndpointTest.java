package dev.fusebox.agent.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.agent.peer.LoopThread;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HttpEndpointTest {
    private static final String ASK = "GET /prestop HTTP/1.1\r\nHost: a\r\n\r\n";
    private static final StreamingBody.Listener UNCONCERNED = new StreamingBody.Listener() {
        @Override
        public void writable() {}

        @Override
        public void closed() {}
    };

    private final LoopThread loop = new LoopThread();

    @AfterEach
    void close() {
        loop.close();
    }

    @Test
    void httpServerClosesAConnectionThatAsksAgainWhileItsAnswersPileUp() throws Exception {
        String mebibyte = "x".repeat(1 << 20);
        InetSocketAddress endpoint = listen((request, responder) -> responder.answer(200, "text/plain", mebibyte));
        try (Socket socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
            byte[] request = ASK.getBytes(StandardCharsets.US_ASCII);
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000_000; i++) {
                            socket.getOutputStream().write(request);
                        }
                    })
                    .isInstanceOf(SocketException.class);
        }
    }

    @Test
    void httpServerClosesSilentConnectionsToAdmitANewRequest() throws Exception {
        InetSocketAddress endpoint = listen((request, responder) -> responder.answer(200, "text/plain", "ok\n"));
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < 2 * HttpEndpoint.MAX_CONNECTIONS; i++) {
            silent.add(new Socket(endpoint.getAddress(), endpoint.getPort()));
        }

        assertThat(firstLine(endpoint)).isEqualTo("HTTP/1.1 200 OK");
        assertThat(silent.get(0).getInputStream().read()).isEqualTo(-1);
        for (Socket socket : silent) {
            socket.close();
        }
    }

    @Test
    void fullHttpServerRefusesNewConnectionsInsteadOfEndingOpenStreams() throws Exception {
        InetSocketAddress endpoint = listen((request, responder) ->
                responder.stream("text/plain", UNCONCERNED).write("held\n"));
        List<Socket> held = new ArrayList<>();
        for (int i = 0; i < HttpEndpoint.MAX_CONNECTIONS; i++) {
            held.add(ask(endpoint));
            assertThat(held.get(i).getInputStream().read()).isEqualTo('H');
        }

        try (Socket refused = new Socket(endpoint.getAddress(), endpoint.getPort())) {
            assertThat(refused.getInputStream().read()).isEqualTo(-1);
        }
        for (Socket socket : held) {
            assertThat(socket.getInputStream().read()).isEqualTo('T');
            socket.close();
        }
    }

    @Test
    void httpServerClosesAConnectionThatSendsAHugeBody() throws Exception {
        InetSocketAddress endpoint = listen((request, responder) -> responder.answer(200, "text/plain", "ok\n"));
        try (Socket socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
            OutputStream out = socket.getOutputStream();
            out.write("POST /v1/progress HTTP/1.1\r\nHost: a\r\nContent-Length: 1073741824\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII));
            byte[] mebibyte = new byte[1 << 20];

            assertThatThrownBy(() -> {
                        for (int i = 0; i < 64; i++) {
                            out.write(mebibyte);
                        }
                    })
                    .isInstanceOf(SocketException.class);
        }
        assertThat(firstLine(endpoint)).isEqualTo("HTTP/1.1 200 OK");
    }

    @Test
    void httpServerClosesAnIdleConnectionAfterTheTimeout() {
        EmbeddedChannel connection = connection((request, responder) -> responder.answer(200, "text/plain", "ok\n"));
        connection.writeInbound(Unpooled.copiedBuffer(ASK, StandardCharsets.US_ASCII));

        pass(connection, HttpEndpoint.IDLE_SECONDS - 1);
        assertThat(connection.isOpen()).isTrue();
        pass(connection, 2);
        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void httpServerKeepsStreamsAndPendingRequestsOpenPastTheIdleTimeout() {
        EmbeddedChannel streamed =
                connection((request, responder) -> responder.stream("text/event-stream", UNCONCERNED));
        EmbeddedChannel later = connection((request, responder) -> responder.later(() -> {}));
        for (EmbeddedChannel connection : List.of(streamed, later)) {
            connection.writeInbound(Unpooled.copiedBuffer(ASK, StandardCharsets.US_ASCII));
            pass(connection, 5 * HttpEndpoint.IDLE_SECONDS);

            assertThat(connection.isOpen()).isTrue();
        }
    }

    private InetSocketAddress listen(RequestHandler handler) throws IOException {
        return HttpEndpoint.listen(
                        loop.eventLoop(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler)
                .address();
    }

    /** Returns a connection with a frozen clock. */
    private static EmbeddedChannel connection(RequestHandler handler) {
        EmbeddedChannel connection = new EmbeddedChannel();
        connection.freezeTime();
        connection.pipeline().addLast(HttpEndpoint.handlers(new HttpConnection(handler)));
        return connection;
    }

    private static void pass(EmbeddedChannel connection, long seconds) {
        connection.advanceTimeBy(seconds, TimeUnit.SECONDS);
        connection.runScheduledPendingTasks();
    }

    private static Socket ask(InetSocketAddress endpoint) throws IOException {
        Socket socket = new Socket(endpoint.getAddress(), endpoint.getPort());
        socket.getOutputStream().write(ASK.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static String firstLine(InetSocketAddress endpoint) throws IOException {
        try (Socket socket = ask(endpoint)) {
            StringBuilder line = new StringBuilder();
            for (int next = socket.getInputStream().read();
                    next >= 0 && next != '\r';
                    next = socket.getInputStream().read()) {
                line.append((char) next);
            }
            return line.toString();
        }
    }
}
