package dev.fusebox.agent.peer;

import dev.fusebox.agent.identity.Credentials;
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

/**
 * Opens connections to peers: each channel is one new TCP connection, on the loop's thread alone, and is never shared.
 *
 * @param eventLoops one thread
 */
record PeerChannels(EventLoopGroup eventLoops, Credentials credentials) {
    /** A peer that does not answer for so long is not dialled further. */
    static final int CONNECT_TIMEOUT_MILLISECONDS = 1_000;

    ManagedChannel open(PeerAddress address) {
        return open(address, CONNECT_TIMEOUT_MILLISECONDS, () -> {});
    }

    /**
     * The same, and tells how the connection comes about.
     *
     * @param accepted called when the peer's host has taken the connection: its kernel does that, whatever its process does
     */
    ManagedChannel open(PeerAddress address, int connectTimeoutMilliseconds, Runnable accepted) {
        return NettyChannelBuilder.forAddress(address.socket(), credentials.peer(address.tls()))
                .eventLoopGroup(eventLoops)
                .channelFactory(() -> {
                    NioSocketChannel channel = new NioSocketChannel();
                    channel.pipeline().addLast(new WhenActive(accepted));
                    return channel;
                })
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(target -> null)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectTimeoutMilliseconds)
                .withOption(ChannelOption.TCP_NODELAY, true)
                .flowControlWindow(PeerMethods.FLOW_CONTROL_BYTES)
                .maxInboundMessageSize(PeerMethods.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(PeerMethods.MAX_METADATA_BYTES)
                .build();
    }

    /** Connects, says nothing and closes at once: the result says whether the peer's host takes connections. */
    ChannelFuture connectProbe(InetSocketAddress address, int connectTimeoutMilliseconds) {
        return new Bootstrap()
                .group(eventLoops)
                .channel(NioSocketChannel.class)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, connectTimeoutMilliseconds)
                // Ends with a reset: a peer that does not run would keep our end of an orderly close waiting.
                .option(ChannelOption.SO_LINGER, 0)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(address)
                .addListener(ChannelFutureListener.CLOSE);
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
