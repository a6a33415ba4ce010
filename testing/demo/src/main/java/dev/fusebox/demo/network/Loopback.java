package dev.fusebox.demo.network;

import com.google.common.net.InetAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** The only address on which the demo listens. */
public final class Loopback {
    public static final String IP = "127.0.0.1";
    static final InetAddress HOST = InetAddresses.forString(IP);

    private Loopback() {}

    public static InetSocketAddress address(int port) {
        return new InetSocketAddress(HOST, port);
    }

    /**
     * Returns a port for a process that starts soon. A connection that is left in TIME_WAIT keeps the kernel from giving
     * the port to a relay until then, but a server that names it can still bind it.
     */
    public static int reservePort() throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, HOST);
                Socket caller = new Socket(HOST, listener.getLocalPort())) {
            listener.accept().close();
            return caller.getPort();
        }
    }
}
