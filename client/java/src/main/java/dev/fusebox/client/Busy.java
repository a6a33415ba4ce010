package dev.fusebox.client;

/** A mark for silent work, from {@link Agent#busy}. It lasts until it is closed, or its time is over. Thread-safe. */
public final class Busy implements AutoCloseable {
    private final Runnable end;

    Busy(Runnable end) {
        this.end = end;
    }

    /** Ends the mark, without waiting for the agent. Further calls do nothing. */
    @Override
    public void close() {
        end.run();
    }
}
