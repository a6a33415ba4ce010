package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports for a replica, which binds them seconds later. They lie below the ports that the kernel hands out,
 * because an agent or another test could get one of those in the meantime.
 */
final class Ports {
    private static final int FIRST = 16_000;
    private static final int COUNT = 4_000;

    private int next = ThreadLocalRandom.current().nextInt(COUNT);

    /** Returns another port with each call. */
    int free() {
        for (int tries = 0; tries < COUNT; tries++) {
            int port = FIRST + next++ % COUNT;
            if (isFree(port)) {
                return port;
            }
        }
        throw new CommandFailure("no port from " + FIRST + " to " + (FIRST + COUNT) + " is free");
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port)) {
            return socket.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
