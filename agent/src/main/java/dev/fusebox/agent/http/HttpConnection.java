package dev.fusebox.agent.http;

import com.google.common.base.Ascii;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.timeout.IdleStateEvent;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One HTTP connection. Serves requests one at a time, or one streaming response until either side closes. */
final class HttpConnection extends SimpleChannelInboundHandler<FullHttpRequest> {
    private final RequestHandler handler;
    private Optional<StreamingBody.Listener> streaming = Optional.empty();
    private Optional<Runnable> waiting = Optional.empty();

    HttpConnection(RequestHandler handler) {
        this.handler = handler;
    }

    /** Returns true if no streaming or deferred response is in progress. */
    boolean isIdle() {
        return streaming.isEmpty() && waiting.isEmpty();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && isIdle()) {
            context.close();
        }
    }

    /** Returns the longest body that any path takes. */
    int maxBodyBytes() {
        return handler.bodyLimits().values().stream().reduce(Request.MAX_BODY_BYTES, Math::max);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
        if (!isIdle() || !context.channel().isWritable()) {
            // Earlier responses are streaming, deferred or piling up unread, so this request cannot be answered.
            context.close();
            return;
        }
        Answer answer = new Answer(context, HttpUtil.isKeepAlive(message));
        if (message.decoderResult().isFailure()) {
            answer.error(400, "the request is not valid HTTP/1.1, or uses a feature that the agent lacks");
            return;
        }
        int maxBytes = handler.bodyLimits().getOrDefault(message.uri(), Request.MAX_BODY_BYTES);
        if (message.content().readableBytes() > maxBytes) {
            answer.error(413, "the body must have at most " + maxBytes + " bytes");
            return;
        }
        Optional<List<String>> path = path(message.uri());
        Optional<Map<String, String>> query = query(message.uri());
        if (path.isEmpty() || query.isEmpty()) {
            answer.error(400, "the path or query is not correctly URL-encoded");
            return;
        }
        handler.handle(
                new Request(
                        message.method().name(),
                        path.get(),
                        query.get(),
                        headers(message.headers()),
                        message.content().toString(StandardCharsets.UTF_8)),
                answer);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (context.channel().isWritable()) {
            streaming.ifPresent(StreamingBody.Listener::writable);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        Optional<StreamingBody.Listener> listener = streaming;
        streaming = Optional.empty();
        listener.ifPresent(StreamingBody.Listener::closed);
        Optional<Runnable> gone = waiting;
        waiting = Optional.empty();
        gone.ifPresent(Runnable::run);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Treat a reset, or any other error on the connection, as a close.
        context.close();
    }

    private static Map<String, String> headers(HttpHeaders all) {
        Map<String, String> headers = new HashMap<>();
        for (Map.Entry<String, String> header : all) {
            headers.merge(Ascii.toLowerCase(header.getKey()), header.getValue(), (first, next) -> first + "," + next);
        }
        return headers;
    }

    private static Optional<List<String>> path(String uri) {
        int query = uri.indexOf('?');
        String path = query < 0 ? uri : uri.substring(0, query);
        try {
            return Optional.of(
                    Arrays.stream(path.substring(Math.min(1, path.length())).split("/", -1))
                            .map(segment -> URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8))
                            .toList());
        } catch (IllegalArgumentException notEncoded) {
            return Optional.empty();
        }
    }

    private static Optional<Map<String, String>> query(String uri) {
        int begin = uri.indexOf('?');
        if (begin < 0) {
            return Optional.of(Map.of());
        }
        Map<String, String> fields = new HashMap<>();
        try {
            for (String field : uri.substring(begin + 1).split("&", -1)) {
                int equals = field.indexOf('=');
                String name = equals < 0 ? field : field.substring(0, equals);
                String value = equals < 0 ? "" : field.substring(equals + 1);
                fields.put(
                        URLDecoder.decode(name, StandardCharsets.UTF_8),
                        URLDecoder.decode(value, StandardCharsets.UTF_8));
            }
            return Optional.of(fields);
        } catch (IllegalArgumentException notEncoded) {
            return Optional.empty();
        }
    }

    private final class Answer implements HttpResponder, StreamingBody {
        private final ChannelHandlerContext context;
        private final boolean keepAlive;

        Answer(ChannelHandlerContext context, boolean keepAlive) {
            this.context = context;
            this.keepAlive = keepAlive;
        }

        @Override
        public void later(Runnable gone) {
            waiting = Optional.of(gone);
        }

        @Override
        public void answer(int status, String contentType, String body) {
            waiting = Optional.empty();
            ByteBuf bytes = Unpooled.copiedBuffer(body, StandardCharsets.UTF_8);
            var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), bytes);
            if (status != 204) {
                response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
                response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, bytes.readableBytes());
            }
            if (keepAlive) {
                context.writeAndFlush(response);
            } else {
                response.headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
                context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
            }
        }

        @Override
        public StreamingBody stream(String contentType, StreamingBody.Listener listener) {
            HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
            response.headers().set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE);
            response.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
            context.writeAndFlush(response);
            streaming = Optional.of(listener);
            return this;
        }

        @Override
        public boolean isWritable() {
            return context.channel().isWritable();
        }

        @Override
        public void write(String text) {
            context.writeAndFlush(new DefaultHttpContent(ByteBufUtil.writeUtf8(context.alloc(), text)));
        }

        @Override
        public void end() {
            context.close();
        }
    }
}
