package dev.fusebox.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/**
 * One HTTP request and its response, on a dedicated connection. The JDK's clients limit only a single read or the wait
 * for the headers, so a server that trickles bytes or never stops would block the application. This class has a
 * deadline for each step, and a size limit for lines and bodies. For one thread; other threads may call {@link #close}.
 */
final class Exchange implements Closeable {
    /** More than a group of ten thousand members needs. */
    private static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final int MAX_HEADERS = 100;
    private static final long UNTIL_CLOSED = Long.MAX_VALUE;

    /** Identifies this process to the agent. The pid is not unique among the containers of a pod. */
    private static final String PROCESS = Long.toHexString(new SplittableRandom().nextLong());

    private final Socket socket;
    private final InputStream in;
    private final int status;
    private long deadlineNanos;
    private boolean chunked;
    private boolean firstChunk = true;
    private long leftBytes = UNTIL_CLOSED;

    /**
     * Sends the request, and waits for the response headers.
     *
     * @param headers additional header lines, each ending in CRLF
     * @param timeout for connection, request and headers together
     */
    private Exchange(
            Socket socket, URI endpoint, String method, String path, String headers, String body, Duration timeout)
            throws IOException {
        limit(timeout);
        this.socket = socket;
        try {
            int port = endpoint.getPort() < 0 ? 80 : endpoint.getPort();
            socket.connect(new InetSocketAddress(endpoint.getHost(), port), leftMillis());
            socket.setTcpNoDelay(true);
            in = new BufferedInputStream(new Timed(socket.getInputStream()));
            byte[] content = body.getBytes(StandardCharsets.UTF_8);
            String head = method + " " + path + " HTTP/1.1\r\nHost: " + endpoint.getRawAuthority()
                    + "\r\nFusebox-Client: java\r\nFusebox-Process: " + PROCESS
                    + "\r\nConnection: close\r\nContent-Length: " + content.length + "\r\n"
                    + headers + "\r\n";
            socket.getOutputStream().write((head + body).getBytes(StandardCharsets.UTF_8));
            status = readHead();
        } catch (IOException | RuntimeException broken) {
            socket.close();
            throw broken;
        }
    }

    /** Starts a short call. It also works on an interrupted platform thread, which may still have to leave. */
    static Exchange call(URI endpoint, String method, String path, String body, Duration timeout) throws IOException {
        return new Exchange(new Socket(Proxy.NO_PROXY), endpoint, method, path, "", body, timeout);
    }

    /** Opens a stream. An interrupt of the reading thread closes it. */
    static Exchange stream(URI endpoint, String path, String headers, Duration timeout) throws IOException {
        return new Exchange(SocketChannel.open().socket(), endpoint, "GET", path, headers, "", timeout);
    }

    int status() {
        return status;
    }

    /** Sets the deadline for all further reads, relative to now. */
    void limit(Duration timeout) {
        deadlineNanos = System.nanoTime() + timeout.toNanos();
    }

    /** Reads the rest of the body. */
    String body() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = nextByte(); next >= 0; next = nextByte()) {
            add(bytes, next);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    /** Returns the next line of the body without its terminator; empty at the end of the body. */
    Optional<String> line() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = nextByte(); next != '\n'; next = nextByte()) {
            if (next < 0) {
                return Optional.empty();
            }
            add(bytes, next);
        }
        return Optional.of(text(bytes));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private int readHead() throws IOException {
        String first = headLine();
        if (!first.matches("HTTP/1\\.[01] [1-5][0-9][0-9]( .*)?")) {
            throw new NotHttpException("it does not speak HTTP");
        }
        String header = headLine();
        for (int count = 0; !header.isEmpty(); count++) {
            String[] field = header.toLowerCase(Locale.ROOT).split(":", 2);
            if (field.length < 2 || count == MAX_HEADERS) {
                throw new NotHttpException("its headers are malformed");
            } else if (field[0].equals("content-length")) {
                leftBytes = number(field[1].strip(), 10);
            } else if (field[0].equals("transfer-encoding")) {
                chunked = true;
                leftBytes = 0;
            }
            header = headLine();
        }
        int code = Integer.parseInt(first.substring(9, 12));
        leftBytes = code == 204 ? 0 : leftBytes;
        return code;
    }

    /** Reads a status, header or chunk framing line. */
    private String headLine() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new EOFException("the agent closed it");
            }
            add(bytes, next);
        }
        return text(bytes);
    }

    /** Returns the next byte of the body, or -1 at its end. */
    private int nextByte() throws IOException {
        if (leftBytes == 0 && chunked) {
            if (!firstChunk) {
                headLine();
            }
            firstChunk = false;
            leftBytes = number(headLine().split(";", 2)[0].strip(), 16);
            chunked = leftBytes > 0;
        }
        if (leftBytes == 0) {
            return -1;
        }
        int next = in.read();
        if (next < 0 && leftBytes != UNTIL_CLOSED) {
            throw new EOFException("the agent closed it");
        }
        leftBytes -= leftBytes == UNTIL_CLOSED ? 0 : 1;
        return next;
    }

    private static long number(String text, int radix) throws NotHttpException {
        try {
            return Long.parseUnsignedLong(text, radix) & Long.MAX_VALUE;
        } catch (NumberFormatException none) {
            throw new NotHttpException("it sends an invalid length");
        }
    }

    private static void add(ByteArrayOutputStream bytes, int next) throws NotHttpException {
        if (bytes.size() == MAX_BYTES) {
            throw new NotHttpException("it sends more than " + MAX_BYTES + " bytes at once");
        }
        bytes.write(next);
    }

    private static String text(ByteArrayOutputStream line) {
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }

    private int leftMillis() throws SocketTimeoutException {
        long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
        if (millis <= 0) {
            throw new SocketTimeoutException("Read timed out");
        }
        return (int) Math.min(millis, Integer.MAX_VALUE);
    }

    /** The response is not valid HTTP, or is too large. */
    static final class NotHttpException extends IOException {
        private static final long serialVersionUID = 1;

        NotHttpException(String message) {
            super(message);
        }
    }

    /** Enforces the deadline across reads, even if data trickles in. */
    private final class Timed extends InputStream {
        private final InputStream from;

        Timed(InputStream from) {
            this.from = from;
        }

        @Override
        public int read() {
            throw new UnsupportedOperationException("the buffer above reads many at once");
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            socket.setSoTimeout(leftMillis());
            return from.read(bytes, offset, length);
        }
    }
}
