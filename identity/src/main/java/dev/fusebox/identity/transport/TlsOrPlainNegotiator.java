package dev.fusebox.agent.identity;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import java.net.SocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Accepts TLS and plain text on one port, choosing by the caller's first bytes, so that agents of any release reach
 * each other at the same address.
 *
 * @param tls asked for each connection; empty while there is no certificate
 * @param admits whether a caller from this address may start a TLS handshake now; called once per TLS connection
 */
record TlsOrPlainNegotiator(Supplier<Optional<SslContext>> tls, Predicate<SocketAddress> admits)
        implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int RECORD_LENGTH_AT = 3;

    /** A TLS record with the fatal alert handshake_failure. */
    private static final byte[] HANDSHAKE_FAILURE = {21, 3, 3, 0, 2, 2, 40};

    @Override
    public AsciiString scheme() {
        return AsciiString.of("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new ProtocolDetector(connection);
    }

    @Override
    public void close() {}

    private final class ProtocolDetector extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler connection;
        private ProtocolNegotiationEvent begun = InternalProtocolNegotiationEvent.getDefault();

        ProtocolDetector(GrpcHttp2ConnectionHandler connection) {
            this.connection = connection;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof ProtocolNegotiationEvent beginning) {
                begun = beginning;
            } else {
                super.userEventTriggered(context, event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.readableBytes() < RECORD_HEADER_BYTES) {
                return;
            }
            boolean isTls = SslHandler.isEncrypted(in, false);
            int record = RECORD_HEADER_BYTES + in.getUnsignedShort(in.readerIndex() + RECORD_LENGTH_AT);
            if (isTls && in.readableBytes() < record) {
                return;
            }
            Optional<SslContext> secured = tls.get();
            if (isTls && (secured.isEmpty() || !admits.test(context.channel().remoteAddress()))) {
                // Read everything and send an alert: a bare close or a reset would look like a dead process.
                context.writeAndFlush(Unpooled.wrappedBuffer(HANDSHAKE_FAILURE))
                        .addListener(ChannelFutureListener.CLOSE);
                in.skipBytes(in.readableBytes());
                return;
            }
            InternalProtocolNegotiator.ProtocolNegotiator chosen = isTls
                    ? InternalProtocolNegotiators.serverTls(secured.orElseThrow())
                    : InternalProtocolNegotiators.serverPlaintext();
            context.pipeline().addAfter(context.name(), null, chosen.newHandler(connection));
            EmptyFlushFilter.addTo(context.pipeline());
            context.fireUserEventTriggered(begun);
            // Removing this decoder passes the buffered bytes on.
            context.pipeline().remove(this);
        }
    }
}
