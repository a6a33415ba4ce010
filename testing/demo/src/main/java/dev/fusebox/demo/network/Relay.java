package dev.fusebox.demo.network;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * Forwards TCP connections to a port on loopback, and can fall silent like a link that drops all packets.
 *
 * <p>Agents tell a frozen process from a lost host by whether the host accepts connections. A cut relay therefore fills
 * its own backlog, after which the kernel ignores further attempts. Data on open connections arrives after the cut, as
 * it does when TCP retransmits. Thread-safe.
 */
final class Relay implements AutoCloseable {
    private static final int BACKLOG = 8;
    /** More than the kernel queues beyond the backlog, and than a pending accept takes. */
    private static final int FILLERS = 2 * BACKLOG;

    private static final int CONNECT_MILLIS = 5_000;

    private final ServerSocket listener = new ServerSocket(0, BACKLOG, Loopback.HOST);
    private final List<SocketChannel> fillers = new ArrayList<>();
    private final int targetPort;
    private volatile CountDownLatch healed = new CountDownLatch(0);

    Relay(int targetPort) throws IOException {
        this.targetPort = targetPort;
        Thread.startVirtualThread(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    synchronized void cut() throws IOException {
        if (healed.getCount() > 0) {
            return;
        }
        healed = new CountDownLatch(1);
        for (int i = 0; i < FILLERS; i++) {
            SocketChannel filler = SocketChannel.open();
            fillers.add(filler);
            filler.configureBlocking(false);
            filler.connect(listener.getLocalSocketAddress());
        }
    }

    synchronized void heal() throws IOException {
        for (SocketChannel filler : fillers) {
            filler.close();
        }
        fillers.clear();
        healed.countDown();
    }

    /** Refuses new connections. An open one lasts until either side ends it. */
    @Override
    public void close() throws IOException {
        listener.close();
        heal();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket caller = listener.accept();
                Uninterruptibles.awaitUninterruptibly(healed);
                Thread.startVirtualThread(() -> forward(caller));
            } catch (IOException ended) {
                // The relay was closed, or the caller gave up.
            }
        }
    }

    private void forward(Socket caller) {
        try (caller;
                Socket target = new Socket()) {
            target.connect(Loopback.address(targetPort), CONNECT_MILLIS);
            Thread.startVirtualThread(() -> copy(target, caller));
            copy(caller, target);
        } catch (IOException refused) {
            // The caller sees its connection close.
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[4096];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count = read(from, buffer); count >= 0; count = read(from, buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException ended) {
            // The other side sees its connection close.
        }
    }

    /** A cut holds back the end of a connection too. */
    private int read(Socket from, byte[] buffer) throws IOException {
        try {
            return from.getInputStream().read(buffer);
        } finally {
            Uninterruptibles.awaitUninterruptibly(healed);
        }
    }
}
