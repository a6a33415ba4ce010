package dev.fusebox.agent.identity;

import dev.fusebox.identity.transport.ConnectionPolicy;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import java.net.SocketAddress;
import java.util.function.Predicate;

/**
 * Admits every connection in plain text, and limits TLS handshakes.
 *
 * @param mayHandshake whether a caller from this address may start a TLS handshake now; called once per TLS connection
 */
record PeerConnectionPolicy(Predicate<SocketAddress> mayHandshake) implements ConnectionPolicy {
    /** A TLS record with the fatal alert handshake_failure. */
    private static final byte[] HANDSHAKE_FAILURE = {21, 3, 3, 0, 2, 2, 40};

    @Override
    public boolean admits(Channel channel, boolean isTls) {
        return !isTls || mayHandshake.test(channel.remoteAddress());
    }

    @Override
    public void admitted(ChannelPipeline pipeline) {
        EmptyFlushFilter.addTo(pipeline);
    }

    /** Sends an alert first, because a bare close would look like a dead process. */
    @Override
    public void refuse(ChannelHandlerContext context) {
        context.writeAndFlush(Unpooled.wrappedBuffer(HANDSHAKE_FAILURE)).addListener(ChannelFutureListener.CLOSE);
    }
}
