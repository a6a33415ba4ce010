package dev.fusebox.agent.peer;

import dev.fusebox.agent.identity.EmptyFlushFilter;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.wire.PeerAddress;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/**
 * Opens connections to peers: each channel is one new TCP connection, on the loop's thread alone, and is never shared.
 *
 * @param eventLoops one thread
 */
record PeerChannels(EventLoopGroup eventLoops, TlsCredentials credentials) {
    /** Timeout for the TCP connection to a peer. */
    static final int CONNECT_TIMEOUT_MILLISECONDS = 1_000;

    ManagedChannel open(PeerAddress address) {
        return open(address, CONNECT_TIMEOUT_MILLISECONDS, () -> {});
    }

    /**
     * Opens a channel, and reports when the TCP connection is established.
     *
     * @param accepted called when the peer's kernel has accepted the connection, which it does even if the process
     *     hangs
     */
    ManagedChannel open(PeerAddress address, int connectTimeoutMilliseconds, Runnable accepted) {
        return NettyChannelBuilder.forAddress(address.socket(), credentials.peer(address.tls()))
                .eventLoopGroup(eventLoops)
                .channelFactory(() -> {
                    NioSocketChannel channel = new NioSocketChannel();
                    channel.pipeline().addLast(new WhenActive(accepted));
                    EmptyFlushFilter.addTo(channel.pipeline());
                    return channel;
                })
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(target -> null)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectTimeoutMilliseconds)
                .withOption(ChannelOption.TCP_NODELAY, true)
                .flowControlWindow(PeerGrpcMethods.FLOW_CONTROL_BYTES)
                .maxInboundMessageSize(PeerGrpcMethods.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(PeerGrpcMethods.MAX_METADATA_BYTES)
                .build();
    }

    /** Connects and closes at once, without sending. The result shows whether the peer's host accepts connections. */
    ChannelFuture connectProbe(InetSocketAddress address, int connectTimeoutMilliseconds) {
        ChannelFuture attempt = connect(address);
        afterTimeout(connectTimeoutMilliseconds, () -> attempt.channel().close());
        return attempt.addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Runs the action after that time. The time begins when a pending connect has been sent, and a loop that was starved
     * of CPU polls its sockets once more at the end. Netty's own timeout would discard a connection that is established.
     */
    void afterTimeout(int milliseconds, Runnable action) {
        eventLoops.execute(() -> after(milliseconds, () -> after(1, action)));
    }

    private void after(long milliseconds, Runnable action) {
        eventLoops.schedule(action, milliseconds, TimeUnit.MILLISECONDS);
    }

    /** Opens a TCP connection that carries no data. The caller ends the attempt with {@link #afterTimeout}. */
    ChannelFuture connect(InetSocketAddress address) {
        return new Bootstrap()
                .group(eventLoops)
                .channel(NioSocketChannel.class)
                // Close with a reset: with a stalled peer, an orderly close would leave this socket waiting.
                .option(ChannelOption.SO_LINGER, 0)
                .handler(new CloseOnReset())
                .connect(address);
    }

    private static final class CloseOnReset extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable reset) {
            context.close();
        }
    }

    private static final class WhenActive extends ChannelInboundHandlerAdapter {
        private final Runnable action;

        WhenActive(Runnable action) {
            this.action = action;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            action.run();
            context.fireChannelActive();
        }
    }
}
