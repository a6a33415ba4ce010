package dev.fusebox.agent.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An HTTP server with one address and one handler. At the connection limit, a new connection evicts the oldest idle
 * one, so that leaked sockets cannot lock clients out.
 */
public final class HttpEndpoint {
    /**
     * Exceeds the combined limits for event streams, lifelines and waiting requests, so that there is always an idle
     * connection to evict.
     */
    static final int MAX_CONNECTIONS = 96;

    /** Idle timeout. Does not apply while a response is streaming or deferred. */
    static final long IDLE_SECONDS = 60;

    private static final int MAX_LINE_BYTES = 2 * 1024;
    private static final int MAX_HEADER_BYTES = 4 * 1024;

    private final Channel listening;

    private HttpEndpoint(Channel listening) {
        this.listening = listening;
    }

    /** Starts listening. Blocks until the socket is bound, so it must not run on the loop's thread. */
    public static HttpEndpoint listen(EventLoop eventLoop, InetSocketAddress address, RequestHandler handler)
            throws IOException {
        return await(
                server(eventLoop, handler).channel(NioServerSocketChannel.class).bind(address));
    }

    /** Serves on a socket that listens already. Blocks, so it must not run on the loop's thread. */
    public static HttpEndpoint adopt(EventLoop eventLoop, ServerSocketChannel socket, RequestHandler handler)
            throws IOException {
        ChannelFactory<NioServerSocketChannel> factory = () -> new NioServerSocketChannel(socket);
        return await(server(eventLoop, handler).channelFactory(factory).register());
    }

    private static ServerBootstrap server(EventLoop eventLoop, RequestHandler handler) {
        Map<Channel, HttpConnection> open = new LinkedHashMap<>();
        return new ServerBootstrap()
                .group(eventLoop)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        if (open.size() >= MAX_CONNECTIONS && !endOldestIdle(open)) {
                            channel.close();
                            return;
                        }
                        HttpConnection connection = new HttpConnection(handler);
                        open.put(channel, connection);
                        channel.closeFuture().addListener(closed -> open.remove(channel));
                        channel.pipeline().addLast(handlers(connection));
                    }
                });
    }

    private static HttpEndpoint await(ChannelFuture bound) throws IOException {
        if (!bound.awaitUninterruptibly().isSuccess()) {
            throw new IOException(bound.cause());
        }
        return new HttpEndpoint(bound.channel());
    }

    /** Returns the Netty pipeline that ends in this connection. */
    static ChannelHandler[] handlers(HttpConnection connection) {
        return new ChannelHandler[] {
            new IdleStateHandler(0, 0, IDLE_SECONDS, TimeUnit.SECONDS),
            new HttpServerCodec(new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_LINE_BYTES)
                    .setMaxHeaderSize(MAX_HEADER_BYTES)),
            new BodyAggregator(connection.maxBodyBytes()),
            connection
        };
    }

    /** Closes the connection if a body is too long, because draining the body would be unbounded work. */
    private static final class BodyAggregator extends HttpObjectAggregator {
        BodyAggregator(int maxBodyBytes) {
            super(maxBodyBytes + Request.MAX_BODY_BYTES);
        }

        @Override
        protected void handleOversizedMessage(ChannelHandlerContext context, HttpMessage oversized) {
            context.writeAndFlush(new DefaultFullHttpResponse(
                            HttpVersion.HTTP_1_1, HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, Unpooled.EMPTY_BUFFER))
                    .addListener(ChannelFutureListener.CLOSE);
        }
    }

    private static boolean endOldestIdle(Map<Channel, HttpConnection> open) {
        Optional<Channel> oldest = open.entrySet().stream()
                .filter(e -> e.getValue().isIdle())
                .map(Map.Entry::getKey)
                .findFirst();
        oldest.ifPresent(channel -> {
            open.remove(channel);
            channel.close();
        });
        return oldest.isPresent();
    }

    /** Returns the bound address. */
    public InetSocketAddress address() {
        return (InetSocketAddress) listening.localAddress();
    }
}
