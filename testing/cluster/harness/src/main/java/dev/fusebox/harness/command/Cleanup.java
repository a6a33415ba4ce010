package dev.fusebox.harness.command;

/** Runs a clean-up action once: on close, or when a signal ends the process first. */
public final class Cleanup implements AutoCloseable {
    private final Runnable undo;
    private final Thread atExit;

    /**
     * Registers the action as a shutdown hook.
     *
     * @param undo must finish quickly, because it delays the exit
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
            // The shutdown hook is already running.
            return;
        }
        undo.run();
    }
}
