package dev.fusebox.operator.ingest;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Accepts TLS and, if allowed, plain text on one port, choosing by the first bytes received. So agents of every version
 * attach at the same address.
 *
 * @param tls called for each connection; empty while the operator has no certificate
 */
record TlsOrPlainNegotiator(Supplier<Optional<SslContext>> tls, boolean acceptsPlain, ConnectionLimits limits)
        implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int RECORD_HEADER_BYTES = 5;

    @Override
    public AsciiString scheme() {
        return AsciiString.of("https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new FirstBytes(connection);
    }

    @Override
    public void close() {}

    private final class FirstBytes extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler connection;
        private ProtocolNegotiationEvent begun = InternalProtocolNegotiationEvent.getDefault();

        FirstBytes(GrpcHttp2ConnectionHandler connection) {
            this.connection = connection;
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
            if (event instanceof ProtocolNegotiationEvent beginning) {
                ConnectionLimits.Connection accepted = limits.accept(context.channel());
                context.pipeline().addFirst(accepted);
                begun = InternalProtocolNegotiationEvent.withAttributes(
                        beginning,
                        InternalProtocolNegotiationEvent.getAttributes(beginning).toBuilder()
                                .set(ConnectionLimits.Connection.KEY, accepted)
                                .build());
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
            Optional<SslContext> secured = tls.get();
            if (isTls ? secured.isEmpty() : !acceptsPlain) {
                in.skipBytes(in.readableBytes());
                context.close();
                return;
            }
            InternalProtocolNegotiator.ProtocolNegotiator chosen = isTls
                    ? InternalProtocolNegotiators.serverTls(secured.orElseThrow())
                    : InternalProtocolNegotiators.serverPlaintext();
            context.pipeline().addAfter(context.name(), null, chosen.newHandler(connection));
            context.fireUserEventTriggered(begun);
            // Removing this decoder passes the buffered bytes to the next handler.
            context.pipeline().remove(this);
        }
    }
}
