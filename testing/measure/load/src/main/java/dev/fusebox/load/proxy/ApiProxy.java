package dev.fusebox.load.proxy;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2StreamFrameToHttpObjectCodec;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ApplicationProtocolNegotiationHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;

/** One listener on loopback for each replica, all in front of one API server. Thread-safe. */
public final class ApiProxy implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 4 << 20;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Map<String, Route> routes = new ConcurrentHashMap<>();
    private final Upstream upstream;
    private final SslContext tls;

    /**
     * Creates a proxy without listeners.
     *
     * @param pki the folder with {@code ca.crt}, {@code apiserver.crt} and {@code apiserver.key}
     */
    public ApiProxy(URI server, Path pki) {
        upstream = new Upstream(server, pki.resolve("ca.crt"));
        try {
            tls = SslContextBuilder.forServer(
                            pki.resolve("apiserver.crt").toFile(),
                            pki.resolve("apiserver.key").toFile())
                    .sslProvider(SslProvider.JDK)
                    .applicationProtocolConfig(new ApplicationProtocolConfig(
                            ApplicationProtocolConfig.Protocol.ALPN,
                            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                            ApplicationProtocolNames.HTTP_2,
                            ApplicationProtocolNames.HTTP_1_1))
                    .build();
        } catch (SSLException unusable) {
            throw new UncheckedIOException("the API server's certificate in " + pki + " cannot be used", unusable);
        }
    }

    /** Opens a listener for the replica, and returns its URL. */
    public URI listen(String replica) {
        Route route = new Route();
        routes.put(replica, route);
        Channel listener = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(initializer(channel -> channel.pipeline()
                        .addLast(new Connection(route), tls.newHandler(channel.alloc()), new ProtocolChoice(route))))
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
        return URI.create("https://127.0.0.1:" + ((InetSocketAddress) listener.localAddress()).getPort());
    }

    /** Returns the route of a replica that has a listener. */
    public Route route(String replica) {
        return Objects.requireNonNull(routes.get(replica), replica);
    }

    public List<Route> routes() {
        return List.copyOf(routes.values());
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(2, TimeUnit.SECONDS);
        upstream.close();
    }

    private static ChannelHandler initializer(Consumer<Channel> setUp) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                setUp.accept(channel);
            }
        };
    }

    private final class ProtocolChoice extends ApplicationProtocolNegotiationHandler {
        private final Route route;

        ProtocolChoice(Route route) {
            super(ApplicationProtocolNames.HTTP_1_1);
            this.route = route;
        }

        @Override
        protected void configurePipeline(ChannelHandlerContext context, String protocol) {
            if (protocol.equals(ApplicationProtocolNames.HTTP_2)) {
                ChannelHandler streams =
                        initializer(stream -> relay(stream, new Http2StreamFrameToHttpObjectCodec(true)));
                context.pipeline()
                        .addLast(
                                Http2FrameCodecBuilder.forServer().build(),
                                new Http2MultiplexHandler(streams),
                                new CloseOnError());
            } else {
                relay(context.channel(), new HttpServerCodec());
            }
        }

        private void relay(Channel channel, ChannelHandler codec) {
            channel.pipeline()
                    .addLast(
                            codec,
                            new HttpObjectAggregator(MAX_REQUEST_BYTES),
                            new Relay(route, upstream),
                            new CloseOnError());
        }

        /** A client may give up during the handshake, which needs no line in the log. */
        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            context.close();
        }
    }
}
