package dev.fusebox.agent.check;

import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.agent.wire.RawBytesMarshaller;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs HTTP, TCP and gRPC checks against the loopback address. Blocking sockets use a small, bounded thread pool, and
 * are closed at their deadline.
 */
public final class ApplicationCheckClient implements CheckAttempt {
    private static final int MAX_THREADS = 8;
    private static final int MAX_STATUS_LINE = 64;
    private static final int MAX_ANSWER_BYTES = 4_096;
    private static final byte[] SERVING = {8, 1};
    private static final MethodDescriptor<byte[], byte[]> HEALTH = MethodDescriptor.<byte[], byte[]>newBuilder()
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("grpc.health.v1.Health/Check")
            .setRequestMarshaller(new RawBytesMarshaller())
            .setResponseMarshaller(new RawBytesMarshaller())
            .build();

    private final EventLoop eventLoop;
    private final ExecutorService blocking;

    public ApplicationCheckClient(EventLoop eventLoop) {
        this.eventLoop = eventLoop;
        this.blocking = new ThreadPoolExecutor(0, MAX_THREADS, 5, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "fusebox-check");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void start(ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Boolean> healthy) {
        switch (kind) {
            case ApplicationCheck.HttpGet get ->
                onSocket(get.port(), timeoutMilliseconds, healthy, socket -> respondsOk(socket, get));
            case ApplicationCheck.TcpPort tcp ->
                onSocket(tcp.port(), timeoutMilliseconds, healthy, socket -> answers(socket, tcp));
            case ApplicationCheck.GrpcPort grpc -> health(grpc.port(), timeoutMilliseconds, healthy);
            case ApplicationCheck.Progress progress -> healthy.accept(false);
        }
    }

    private interface SocketCheck {
        boolean with(Socket socket) throws IOException;
    }

    private void onSocket(int port, int timeoutMilliseconds, Consumer<Boolean> healthy, SocketCheck check) {
        Socket socket = new Socket();
        AtomicBoolean reported = new AtomicBoolean();
        Consumer<Boolean> once = result -> {
            if (reported.compareAndSet(false, true)) {
                healthy.accept(result);
            }
        };
        try {
            blocking.execute(() -> {
                boolean result = runCheck(socket, port, timeoutMilliseconds, check);
                eventLoop.execute(() -> once.accept(result));
            });
        } catch (RejectedExecutionException allBusy) {
            // Counts as a failed attempt: the threads are busy because earlier attempts got no response either.
            once.accept(false);
            return;
        }
        eventLoop.schedule(
                () -> {
                    close(socket);
                    once.accept(false);
                },
                timeoutMilliseconds,
                TimeUnit.MILLISECONDS);
    }

    private static boolean runCheck(Socket socket, int port, int timeoutMilliseconds, SocketCheck check) {
        try (socket) {
            socket.connect(new InetSocketAddress("127.0.0.1", port), timeoutMilliseconds);
            socket.setSoTimeout(timeoutMilliseconds);
            return check.with(socket);
        } catch (IOException miss) {
            return false;
        }
    }

    private static boolean respondsOk(Socket socket, ApplicationCheck.HttpGet get) throws IOException {
        String request = "GET " + get.path() + " HTTP/1.1\r\nHost: 127.0.0.1:" + get.port()
                + "\r\nUser-Agent: fusebox-agent\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        byte[] start = socket.getInputStream().readNBytes("HTTP/1.1 200".length());
        String line = new String(start, 0, Math.min(start.length, MAX_STATUS_LINE), StandardCharsets.US_ASCII);
        return line.matches("HTTP/1\\.[01] [23][0-9][0-9]");
    }

    /** Reads until the answer matches, ends or reaches its limit. The deadline ends a read by closing the socket. */
    private static boolean answers(Socket socket, ApplicationCheck.TcpPort tcp) throws IOException {
        if (tcp.expect().isEmpty()) {
            return true;
        }
        socket.getOutputStream().write(tcp.send().getBytes(StandardCharsets.ISO_8859_1));
        byte[] answer = new byte[MAX_ANSWER_BYTES];
        int length = 0;
        while (length < answer.length) {
            int read = socket.getInputStream().read(answer, length, answer.length - length);
            if (read < 0) {
                return false;
            }
            length += read;
            if (tcp.expect().stream().anyMatch(new String(answer, 0, length, StandardCharsets.ISO_8859_1)::contains)) {
                return true;
            }
        }
        return false;
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException already) {
            // The socket is discarded either way.
        }
    }

    private void health(int port, int timeoutMilliseconds, Consumer<Boolean> healthy) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(new InetSocketAddress("127.0.0.1", port))
                .usePlaintext()
                .eventLoopGroup(eventLoop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(1_024)
                .build();
        ClientCall<byte[], byte[]> call = channel.newCall(
                HEALTH, CallOptions.DEFAULT.withDeadlineAfter(timeoutMilliseconds, TimeUnit.MILLISECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    private boolean serving;

                    @Override
                    public void onMessage(byte[] reply) {
                        serving = Arrays.equals(reply, SERVING);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        channel.shutdownNow();
                        healthy.accept(status.isOk() && serving);
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(new byte[0]);
        call.halfClose();
    }
}
