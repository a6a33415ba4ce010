package dev.fusebox.sample;

import dev.fusebox.client.Agent;
import dev.fusebox.client.AgentException;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Reports progress every 300 ms until a client connects to the hang port. Then stops reporting, like an application
 * that hangs. The lifeline stays open, so only a progress check detects the hang. A restart clears the hang.
 */
final class Progress implements Runnable {
    private static final Duration STEP = Duration.ofMillis(300);

    private final Agent agent;
    private final PrintStream out;
    private final ServerSocket hang;
    private volatile boolean hanging;

    /**
     * Opens the hang port without starting to report.
     *
     * @param port a connection to this port, on any address, triggers the hang; 0 picks a free port
     */
    Progress(Agent agent, PrintStream out, int port) throws IOException {
        this.agent = agent;
        this.out = out;
        this.hang = new ServerSocket(port);
    }

    int port() {
        return hang.getLocalPort();
    }

    @Override
    public void run() {
        Thread waiting = new Thread(this::awaitHang, "hang");
        waiting.setDaemon(true);
        waiting.start();
        out.println("progresses until a connection to port " + port());
        while (!hanging) {
            try {
                agent.progress();
            } catch (AgentException unheard) {
                // The next report may succeed.
            }
            try {
                TimeUnit.NANOSECONDS.sleep(STEP.toNanos());
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private void awaitHang() {
        try (hang;
                Socket caller = hang.accept()) {
            hanging = true;
            out.println("hangs " + System.nanoTime());
            caller.getOutputStream().write('\n');
        } catch (IOException closed) {
            out.println("hangs never: " + closed.getMessage());
        }
    }
}
