package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A fake operator on a real socket, scripted by the test. */
public final class TestOperator extends OperatorIngestGrpc.OperatorIngestImplBase implements AutoCloseable {
    private static final long HANG_SECONDS = 30;

    private final Server server;
    private final BlockingQueue<AgentMessage> received = new LinkedBlockingQueue<>();
    private final BlockingQueue<StreamObserver<OperatorMessage>> attached = new LinkedBlockingQueue<>();

    public TestOperator(int port) throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .directExecutor()
                .addService(this)
                .build()
                .start();
    }

    int port() {
        return server.getPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    @Override
    public StreamObserver<AgentMessage> attach(StreamObserver<OperatorMessage> down) {
        return new StreamObserver<>() {
            @Override
            public void onNext(AgentMessage message) {
                if (message.hasHello()) {
                    attached.add(down);
                }
                received.add(message);
            }

            @Override
            public void onError(Throwable broken) {
                // The agent went away.
            }

            @Override
            public void onCompleted() {
                down.onCompleted();
            }
        };
    }

    public AgentMessage next() throws InterruptedException {
        AgentMessage next = received.poll(HANG_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("nothing heard in " + HANG_SECONDS + " s");
        }
        return next;
    }

    /**
     * Waits for a stream that has carried a Hello and that this method has not returned yet. Skips cancelled streams,
     * because on a busy machine the agent gives up its first attempts.
     */
    public StreamObserver<OperatorMessage> awaitAttached() throws InterruptedException {
        StreamObserver<OperatorMessage> down = nextAttached();
        while (((ServerCallStreamObserver<OperatorMessage>) down).isCancelled()) {
            down = nextAttached();
        }
        return down;
    }

    private StreamObserver<OperatorMessage> nextAttached() throws InterruptedException {
        StreamObserver<OperatorMessage> down = attached.poll(HANG_SECONDS, TimeUnit.SECONDS);
        if (down == null) {
            throw new AssertionError("nobody attached in " + HANG_SECONDS + " s");
        }
        return down;
    }

    @Override
    public void close() throws InterruptedException {
        server.shutdownNow();
        assertThat(server.awaitTermination(HANG_SECONDS, TimeUnit.SECONDS)).isTrue();
    }
}
