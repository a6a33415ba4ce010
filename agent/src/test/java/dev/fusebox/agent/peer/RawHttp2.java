package dev.fusebox.agent.peer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A connection for writing raw HTTP/2 frames, including invalid ones. */
final class RawHttp2 implements AutoCloseable {
    static final int HEADERS = 1;
    static final int RESET = 3;
    static final int PING = 6;
    static final int CONTINUATION = 9;
    static final int END_OF_HEADERS = 4;

    private static final int SETTINGS = 4;
    private static final int FRAME_HEADER_BYTES = 9;

    private final Socket socket;
    private final OutputStream out;

    RawHttp2(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(30_000);
        out = socket.getOutputStream();
        out.write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        frame(SETTINGS, 0, 0, new byte[0]);
    }

    void frame(int type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(FRAME_HEADER_BYTES + payload.length);
        frame.put((byte) (payload.length >> 16)).putShort((short) payload.length);
        frame.put((byte) type).put((byte) flags).putInt(stream).put(payload);
        out.write(frame.array());
    }

    /** Returns the header block of a call to a peer, followed by these bytes. */
    static byte[] call(byte... more) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        // POST and http are numbers of the static table, and so are the names of path and content type.
        block.writeBytes(new byte[] {(byte) 0x83, (byte) 0x86, 0x04});
        text(block, "/fusebox.v1.Peer/Exchange");
        block.writeBytes(new byte[] {0x0f, 0x10});
        text(block, "application/grpc");
        block.write(0);
        text(block, "te");
        text(block, "trailers");
        block.writeBytes(more);
        return block.toByteArray();
    }

    private static void text(ByteArrayOutputStream block, String text) {
        block.write(text.length());
        block.writeBytes(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
