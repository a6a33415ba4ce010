package dev.fusebox.agent.check;

import com.google.common.net.InetAddresses;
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
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Runs HTTP, TCP and gRPC checks against the loopback address, or against the pod's address if the loopback address
 * refuses. Blocking sockets use a small, bounded thread pool, and are closed at their deadline.
 */
public final class ApplicationCheckClient implements CheckAttempt {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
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
    private final Optional<InetAddress> podAddress;

    public ApplicationCheckClient(EventLoop eventLoop, Optional<InetAddress> podAddress) {
        this.podAddress = podAddress;
        this.eventLoop = eventLoop;
        this.blocking = new ThreadPoolExecutor(0, MAX_THREADS, 5, TimeUnit.SECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(task, "fusebox-check");
            thread.setDaemon(true);
            return thread;
        });
    }

    @Override
    public void start(ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Result> ended) {
        // The kernel refuses at once, so the second attempt has the whole timeout.
        ask(
                LOOPBACK,
                kind,
                timeoutMilliseconds,
                result -> podAddress
                        .filter(_ -> result == Result.REFUSED)
                        .ifPresentOrElse(
                                address -> ask(address, kind, timeoutMilliseconds, ended), () -> ended.accept(result)));
    }

    private void ask(InetAddress host, ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Result> ended) {
        switch (kind) {
            case ApplicationCheck.HttpGet get ->
                onSocket(
                        new InetSocketAddress(host, get.port()),
                        timeoutMilliseconds,
                        ended,
                        socket -> respondsOk(socket, get));
            case ApplicationCheck.TcpPort tcp ->
                onSocket(
                        new InetSocketAddress(host, tcp.port()),
                        timeoutMilliseconds,
                        ended,
                        socket -> answers(socket, tcp));
            case ApplicationCheck.GrpcPort grpc ->
                health(new InetSocketAddress(host, grpc.port()), timeoutMilliseconds, ended);
            case ApplicationCheck.Progress _ -> ended.accept(Result.WRONG_ANSWER);
        }
    }

    private interface SocketCheck {
        boolean with(Socket socket) throws IOException;
    }

    private void onSocket(
            InetSocketAddress address, int timeoutMilliseconds, Consumer<Result> ended, SocketCheck check) {
        Socket socket = new Socket();
        AtomicBoolean reported = new AtomicBoolean();
        Consumer<Result> once = result -> {
            if (reported.compareAndSet(false, true)) {
                ended.accept(result);
            }
        };
        try {
            blocking.execute(() -> {
                Result result = runCheck(socket, address, timeoutMilliseconds, check);
                eventLoop.execute(() -> once.accept(result));
            });
        } catch (RejectedExecutionException allBusy) {
            // Counts as a failed attempt: the threads are busy because earlier attempts got no response either.
            once.accept(Result.TIMED_OUT);
            return;
        }
        eventLoop.schedule(
                () -> {
                    close(socket);
                    once.accept(Result.TIMED_OUT);
                },
                timeoutMilliseconds,
                TimeUnit.MILLISECONDS);
    }

    private static Result runCheck(
            Socket socket, InetSocketAddress address, int timeoutMilliseconds, SocketCheck check) {
        try (socket) {
            socket.connect(address, timeoutMilliseconds);
            socket.setSoTimeout(timeoutMilliseconds);
            return Result.ofAnswer(check.with(socket));
        } catch (ConnectException _) {
            return Result.REFUSED;
        } catch (SocketTimeoutException _) {
            return Result.TIMED_OUT;
        } catch (IOException _) {
            return Result.WRONG_ANSWER;
        }
    }

    private static boolean respondsOk(Socket socket, ApplicationCheck.HttpGet get) throws IOException {
        String request =
                "GET " + get.path() + " HTTP/1.1\r\nHost: " + InetAddresses.toUriString(socket.getInetAddress()) + ":"
                        + get.port() + "\r\nUser-Agent: fusebox-agent\r\nConnection: close\r\n\r\n";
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

    private void health(InetSocketAddress address, int timeoutMilliseconds, Consumer<Result> ended) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address)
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
                        if (status.getCause() instanceof ConnectException) {
                            ended.accept(Result.REFUSED);
                        } else if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
                            ended.accept(Result.TIMED_OUT);
                        } else {
                            ended.accept(Result.ofAnswer(status.isOk() && serving));
                        }
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(new byte[0]);
        call.halfClose();
    }
}
