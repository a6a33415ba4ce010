package dev.fusebox.harness.command;

/** Undoes something once: when this is closed, or when the program is ended by a signal before. */
public final class Cleanup implements AutoCloseable {
    private final Runnable undo;
    private final Thread atExit;

    /**
     * @param undo ends by itself, soon; nothing else runs after a signal
     */
    public Cleanup(Runnable undo) {
        this.undo = undo;
        this.atExit = new Thread(undo, "cleanup");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException ending) {
            // The signal came first: it is being undone.
            return;
        }
        undo.run();
    }
}
