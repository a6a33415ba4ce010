package dev.fusebox.demo.network;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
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
    /** A kernel queues somewhat more connections than the backlog. */
    private static final int FILLERS = 2 * BACKLOG;

    private static final int CONNECT_MILLIS = 5_000;

    private final ServerSocketChannel listener = ServerSocketChannel.open().bind(Loopback.address(0), BACKLOG);
    private final Selector selector = Selector.open();
    private final SelectionKey accepting = listener.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
    private final List<SocketChannel> fillers = new ArrayList<>();
    private final int targetPort;
    private volatile CountDownLatch healed = new CountDownLatch(0);

    Relay(int targetPort) throws IOException {
        this.targetPort = targetPort;
        Thread.ofPlatform().daemon().name("relay").start(this::listen);
    }

    int port() {
        return listener.socket().getLocalPort();
    }

    /** Lets attempts to connect time out. */
    synchronized void ignoreCallers() throws IOException {
        accepting.interestOps(0);
        while (fillers.size() < FILLERS) {
            SocketChannel filler = SocketChannel.open();
            fillers.add(filler);
            filler.configureBlocking(false);
            filler.connect(listener.getLocalAddress());
        }
    }

    /** Holds back the data of open connections. */
    synchronized void holdData() {
        if (healed.getCount() == 0) {
            healed = new CountDownLatch(1);
        }
    }

    synchronized void heal() throws IOException {
        for (SocketChannel filler : fillers) {
            filler.close();
        }
        fillers.clear();
        accepting.interestOps(SelectionKey.OP_ACCEPT);
        selector.wakeup();
        healed.countDown();
    }

    /** Refuses new connections. An open one lasts until either side ends it. */
    @Override
    public void close() throws IOException {
        heal();
        selector.close();
        listener.close();
    }

    private void listen() {
        while (selector.isOpen()) {
            try {
                selector.select(ready -> {});
                accept();
            } catch (IOException | ClosedSelectorException ended) {
                // The relay was closed, or the caller gave up.
            }
        }
    }

    /** Takes nothing from a filled backlog, because a probe could get the free place. */
    private synchronized void accept() throws IOException {
        SocketChannel caller = fillers.isEmpty() ? listener.accept() : null;
        if (caller != null) {
            Thread.startVirtualThread(() -> forward(caller.socket()));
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
