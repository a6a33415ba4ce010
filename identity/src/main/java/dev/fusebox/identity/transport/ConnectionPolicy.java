package dev.fusebox.identity.transport;

import io.grpc.Attributes;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;

/** What a server does with a new connection, around {@link TlsOrPlainNegotiator}. Called on the event loop. */
public interface ConnectionPolicy {
    /** Called before the first byte is read. Returns attributes that each call on the connection will have. */
    default Attributes opened(Channel channel) {
        return Attributes.EMPTY;
    }

    /** Returns whether the connection may go on. Not called for TLS while the server has no certificate. */
    boolean admits(Channel channel, boolean isTls);

    /** Called once gRPC's handler for the chosen protocol is in the pipeline. */
    default void admitted(ChannelPipeline pipeline) {}

    /** Closes a connection that may not go on. Its first bytes have been read. */
    default void refuse(ChannelHandlerContext context) {
        context.close();
    }
}
