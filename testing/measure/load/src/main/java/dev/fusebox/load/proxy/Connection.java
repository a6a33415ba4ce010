package dev.fusebox.load.proxy;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.util.ReferenceCountUtil;
import java.util.Optional;

/** One TCP connection of a replica, below TLS. A silent one passes no byte, and is closed only by the replica. */
final class Connection extends ChannelDuplexHandler {
    private final Route route;
    private volatile Optional<ChannelHandlerContext> socket = Optional.empty();
    private volatile boolean silent;

    Connection(Route route) {
        this.route = route;
    }

    void silence() {
        silent = true;
    }

    /** Closes the socket, even if it is silent, and without a farewell of TLS or HTTP/2. */
    void abort() {
        socket.ifPresent(ChannelHandlerContext::close);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        socket = Optional.of(context);
        context.fireChannelActive();
        route.opened(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        route.closed(this);
        context.fireChannelInactive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (silent) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (silent) {
            ReferenceCountUtil.release(message);
            promise.trySuccess();
        } else {
            context.write(message, promise);
        }
    }

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        if (silent) {
            promise.trySuccess();
        } else {
            context.close(promise);
        }
    }
}
