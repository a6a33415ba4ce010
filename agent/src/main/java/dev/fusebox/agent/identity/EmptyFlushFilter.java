package dev.fusebox.agent.identity;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;

/**
 * Drops a flush if nothing was written since the last one. HTTP/2 flushes after every read, and TLS would then run its
 * engine on an empty buffer for each heartbeat that arrives.
 */
public final class EmptyFlushFilter extends ChannelOutboundHandlerAdapter {
    /** Starts as true, because writes from before the filter may still wait for their flush. */
    private boolean written = true;

    /** Adds a filter between TLS and HTTP/2, as soon as gRPC has negotiated the connection. */
    public static void addTo(ChannelPipeline pipeline) {
        pipeline.addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                context.fireChannelRead(message);
                ChannelHandlerContext http2 = pipeline.context(GrpcHttp2ConnectionHandler.class);
                if (http2 != null) {
                    pipeline.addBefore(http2.name(), null, new EmptyFlushFilter());
                    pipeline.remove(this);
                }
            }
        });
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        written = true;
        context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        if (written) {
            written = false;
            context.flush();
        }
    }
}
