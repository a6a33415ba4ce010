package dev.fusebox.identity.transport;

import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiationEvent;
import io.grpc.netty.InternalProtocolNegotiator;
import io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.ProtocolNegotiationEvent;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Tells TLS from plain text by the caller's first bytes, and lets the policy admit or refuse the connection. An agent
 * accepts both on one port, and the operator only one of them.
 *
 * @param tls asked for each connection; empty while there is no certificate
 */
public record TlsOrPlainNegotiator(Supplier<Optional<SslContext>> tls, ConnectionPolicy policy)
        implements InternalProtocolNegotiator.ProtocolNegotiator {
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int RECORD_LENGTH_AT = 3;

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
                begun = InternalProtocolNegotiationEvent.withAttributes(
                        beginning,
                        InternalProtocolNegotiationEvent.getAttributes(beginning).toBuilder()
                                .setAll(policy.opened(context.channel()))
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
            int record = RECORD_HEADER_BYTES + in.getUnsignedShort(in.readerIndex() + RECORD_LENGTH_AT);
            // Closing with a part of the record unread would reset the connection.
            if (isTls && in.readableBytes() < record) {
                return;
            }
            Optional<SslContext> secured = tls.get();
            if ((isTls && secured.isEmpty()) || !policy.admits(context.channel(), isTls)) {
                in.skipBytes(in.readableBytes());
                policy.refuse(context);
                return;
            }
            InternalProtocolNegotiator.ProtocolNegotiator chosen = isTls
                    ? InternalProtocolNegotiators.serverTls(secured.orElseThrow())
                    : InternalProtocolNegotiators.serverPlaintext();
            context.pipeline().addAfter(context.name(), null, chosen.newHandler(connection));
            policy.admitted(context.pipeline());
            context.fireUserEventTriggered(begun);
            // Removing this decoder passes the buffered bytes on.
            context.pipeline().remove(this);
        }
    }
}
