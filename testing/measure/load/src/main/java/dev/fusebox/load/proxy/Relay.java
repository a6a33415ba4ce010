package dev.fusebox.load.proxy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.OptionalInt;
import java.util.function.Function;

/** Answers the requests of one HTTP/1.1 connection or HTTP/2 stream, each on a virtual thread. */
final class Relay extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final int CHUNK_BYTES = 16_384;

    private final Route route;
    private final Upstream upstream;

    Relay(Route route, Upstream upstream) {
        this.route = route;
        this.upstream = upstream;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        Upstream.Request request = new Upstream.Request(
                message.method().name(), message.uri(), message.headers(), ByteBufUtil.getBytes(message.content()));
        Thread.ofVirtual().start(() -> answer(request, context.channel()));
    }

    private void answer(Upstream.Request request, Channel client) {
        try {
            Thread.sleep(route.latencyOf(request.method(), request.target()));
            OptionalInt refusal = route.nextRefusal();
            if (refusal.isPresent()) {
                client.writeAndFlush(refusal(HttpResponseStatus.valueOf(refusal.getAsInt())));
            } else if (request.headers().containsValue(HttpHeaderNames.UPGRADE, "websocket", true)) {
                tunnel(request, client);
            } else {
                forward(request, client);
            }
        } catch (IOException | InterruptedException broken) {
            client.close();
        }
    }

    private static FullHttpResponse refusal(HttpResponseStatus status) {
        String body = """
                {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": %d, "reason": "%s",
                 "message": "the test's proxy refuses this request"}
                """.formatted(status.code(), status.reasonPhrase().replace(" ", ""));
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status, Unpooled.copiedBuffer(body, StandardCharsets.UTF_8));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, "application/json").set(HttpHeaderNames.RETRY_AFTER, 1);
        HttpUtil.setContentLength(response, response.content().readableBytes());
        return response;
    }

    private void forward(Upstream.Request request, Channel client) throws IOException, InterruptedException {
        HttpResponse<InputStream> response = upstream.send(request);
        DefaultHttpResponse head =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(response.statusCode()));
        response.headers().map().forEach((name, values) -> {
            if (Upstream.isPassedOn(name)) {
                head.headers().add(name, values);
            }
        });
        HttpUtil.setTransferEncodingChunked(head, true);
        client.writeAndFlush(head);
        try (InputStream body = response.body()) {
            copy(body, client, DefaultHttpContent::new);
        }
        client.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
    }

    /** Copies bytes in both directions from now on, beginning with the API server's answer to the upgrade. */
    private void tunnel(Upstream.Request request, Channel client) throws IOException {
        try (Socket server = upstream.upgrade(request)) {
            client.eventLoop()
                    .submit(() -> {
                        client.pipeline().replace(this, "tunnel", new ToServer(server));
                        client.pipeline().remove(HttpObjectAggregator.class);
                        client.pipeline().remove(HttpServerCodec.class);
                    })
                    .awaitUninterruptibly();
            copy(server.getInputStream(), client, bytes -> bytes);
        }
        client.close();
    }

    private static void copy(InputStream from, Channel to, Function<ByteBuf, Object> wrap) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        int length;
        while (to.isActive() && (length = from.read(chunk)) >= 0) {
            to.writeAndFlush(wrap.apply(Unpooled.copiedBuffer(chunk, 0, length)));
        }
    }

    /** Writes on the event loop, which is safe because a watching client sends only a few control frames. */
    private static final class ToServer extends SimpleChannelInboundHandler<ByteBuf> {
        private final Socket server;

        ToServer(Socket server) {
            this.server = server;
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws IOException {
            server.getOutputStream().write(ByteBufUtil.getBytes(bytes));
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) throws IOException {
            server.close();
        }
    }
}
