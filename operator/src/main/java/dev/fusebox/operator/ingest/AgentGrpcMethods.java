package dev.fusebox.operator.ingest;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorIngestGrpc;
import dev.fusebox.proto.v1.OperatorMessage;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * The gRPC attach method, with a parser that never throws: an unreadable message is counted and does not break the
 * stream.
 */
final class AgentGrpcMethods {
    /** The longest message of an agent, in bytes. */
    static final int MAX_BYTES = 64 * 1024;

    /** One item received on the stream. */
    sealed interface Incoming {
        /** A parsed message. */
        record Read(AgentMessage message) implements Incoming {}

        /** An oversized or malformed message. */
        record Unreadable(DropReason why) implements Incoming {}
    }

    private AgentGrpcMethods() {}

    /** Returns the method for one server. */
    static MethodDescriptor<Incoming, OperatorMessage> attach() {
        return OperatorIngestGrpc.getAttachMethod().toBuilder(new Reader(), new Writer())
                .build();
    }

    /** Serialises a message once for all the streams that get it in a row, such as a roster of 1000 members. */
    private static final class Writer implements MethodDescriptor.Marshaller<OperatorMessage> {
        private OperatorMessage last = OperatorMessage.getDefaultInstance();
        private byte[] bytes = {};

        @Override
        @SuppressWarnings("ReferenceEquality") // equals costs as much as serialising.
        public synchronized InputStream stream(OperatorMessage message) {
            if (message != last) {
                bytes = message.toByteArray();
                last = message;
            }
            return new Bytes(bytes);
        }

        @Override
        public OperatorMessage parse(InputStream stream) {
            throw new UnsupportedOperationException("the operator only writes these");
        }
    }

    /** Lets gRPC copy the bytes without a buffer in between. */
    private static final class Bytes extends ByteArrayInputStream implements Drainable, KnownLength {
        Bytes(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int length = count - pos;
            target.write(buf, pos, length);
            pos = count;
            return length;
        }
    }

    private static final class Reader implements MethodDescriptor.Marshaller<Incoming> {
        @Override
        public InputStream stream(Incoming value) {
            throw new UnsupportedOperationException("the operator only reads these");
        }

        @Override
        public Incoming parse(InputStream stream) {
            try {
                // Without the known length, each message of a few bytes would take a buffer of 16 KiB.
                int length = stream instanceof KnownLength ? stream.available() : Integer.MAX_VALUE;
                byte[] bytes = stream.readNBytes(Math.min(length, MAX_BYTES + 1));
                return bytes.length > MAX_BYTES
                        ? new Incoming.Unreadable(DropReason.OVERSIZED)
                        : new Incoming.Read(AgentMessage.parseFrom(bytes));
            } catch (InvalidProtocolBufferException malformed) {
                return new Incoming.Unreadable(DropReason.MALFORMED);
            } catch (IOException impossible) {
                throw new UncheckedIOException("reading a buffer in memory", impossible);
            }
        }
    }
}
