package dev.fusebox.agent.operator;

import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Opens connections to the operator. Resolves names off the loop's thread, because DNS may take seconds. */
public final class OperatorChannels {
    /** Fits a roster of 1000 members with the longest names that Kubernetes allows. */
    static final int MAX_MESSAGE_BYTES = 1024 * 1024;

    /** Short, because the next attempt may reach another replica. */
    private static final int CONNECT_TIMEOUT_MILLISECONDS = 1_000;
    /** The shortest that gRPC allows. After a burn, {@link AckDeadline} notices a lost operator sooner. */
    private static final int KEEP_ALIVE_SECONDS = 10;
    /** When a ping gets no answer for this long, the channel closes, so that the agent can try another replica. */
    private static final int KEEP_ALIVE_TIMEOUT_SECONDS = 5;

    private static final int RESOLUTIONS_WAITING = 16;

    private final EventLoop eventLoop;
    private final Supplier<ChannelCredentials> credentials;
    private final Executor resolver;

    /**
     * Creates the factory, without connecting.
     *
     * @param credentials asked for each connection
     */
    public OperatorChannels(EventLoop eventLoop, Supplier<ChannelCredentials> credentials) {
        this.eventLoop = eventLoop;
        this.credentials = credentials;
        ThreadPoolExecutor one = new ThreadPoolExecutor(
                1, 1, 5, TimeUnit.SECONDS, new ArrayBlockingQueue<>(RESOLUTIONS_WAITING), task -> {
                    Thread thread = new Thread(task, "fusebox-resolver");
                    thread.setDaemon(true);
                    return thread;
                });
        one.allowCoreThreadTimeOut(true);
        this.resolver = one;
    }

    /** Opens a new connection to a host:port. */
    public ManagedChannel open(String target) {
        return open(target, credentials.get());
    }

    /** Opens a new connection to a host:port with these credentials. */
    public ManagedChannel open(String target, ChannelCredentials channelCredentials) {
        return NettyChannelBuilder.forTarget("dns:///" + target, channelCredentials)
                .eventLoopGroup(eventLoop)
                .channelType(NioSocketChannel.class)
                .directExecutor()
                .offloadExecutor(resolver)
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(address -> null)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MILLISECONDS)
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .build();
    }
}
