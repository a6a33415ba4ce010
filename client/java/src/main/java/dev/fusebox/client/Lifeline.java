package dev.fusebox.client;

import java.util.function.BooleanSupplier;

/**
 * A connection that stays open as long as the application runs. However the process ends, the operating system closes
 * the connection, and the agent notifies the group; {@link #close()} has the same effect. Call {@link Agent#leave}
 * before a planned exit. A background thread holds the connection, and reopens it after a restart of the agent.
 */
public final class Lifeline implements AutoCloseable {
    private final Reconnecting lines;
    private final BooleanSupplier normalExitIsAwaited;
    private final Thread holder;

    /** Blocks until the agent has confirmed the lifeline. */
    Lifeline(Reconnecting lines, BooleanSupplier normalExitIsAwaited) throws AgentException, InterruptedException {
        this.lines = lines;
        this.normalExitIsAwaited = normalExitIsAwaited;
        lines.line();
        holder = new Thread(this::hold, "fusebox-lifeline");
        holder.setDaemon(true);
        holder.start();
    }

    /**
     * Closes the lifeline. This reports a failure, unless {@link Agent#leave} was called.
     *
     * <p>If only another process of the pod has left, the lifeline stays open until this JVM ends, because this method
     * cannot see whether an exception is on its way. A normal end of the JVM is then no failure, and a crash is one.
     */
    @Override
    public void close() {
        if (normalExitIsAwaited.getAsBoolean()) {
            ProcessExit.OF_THIS_JVM.watch(Thread.currentThread());
            return;
        }
        lines.close();
        holder.interrupt();
    }

    private void hold() {
        while (true) {
            try {
                // The lines are only keep-alives.
                lines.line();
            } catch (AgentException away) {
                // The listener has been notified. Keep retrying: the agent may come back at any time.
            } catch (IllegalStateException | InterruptedException closed) {
                return;
            }
        }
    }
}
