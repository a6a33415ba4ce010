package dev.fusebox.client;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Runs actions if this JVM ends normally: its threads end, or it calls {@code System.exit(0)}, and no watched thread
 * has died of an exception. A shutdown hook gets no exit status, so this class collects the signs. Thread-safe.
 */
final class ProcessExit {
    /** There is one instance because there is one JVM. It is created with the first lifeline. */
    static final ProcessExit OF_THIS_JVM = new ProcessExit();

    private final Map<Object, Runnable> actions = new ConcurrentHashMap<>();
    private final Set<Thread> watched = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));
    private volatile boolean threadFailed;
    private volatile boolean exitsWithZero;

    private ProcessExit() {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(this::onShutdown, "fusebox-exit"));
        } catch (IllegalStateException alreadyShuttingDown) {
            // The cause of the shutdown is unknown, so it does not count as normal.
            return;
        }
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("main"))
                .forEach(this::watch);
        if (ModuleLayer.boot().findModule("java.logging").isPresent()) {
            ExitStatusHandler.install(() -> exitsWithZero = true);
        }
    }

    /** Registers an action, which replaces that of an equal key. */
    void ifNormal(Object key, Runnable action) {
        actions.put(key, action);
    }

    /** Makes an uncaught exception of this thread count as a crash. Its handler still runs. */
    void watch(Thread thread) {
        if (watched.add(thread)) {
            Thread.UncaughtExceptionHandler previous = thread.getUncaughtExceptionHandler();
            if (previous == null) {
                return; // The thread has ended.
            }
            thread.setUncaughtExceptionHandler((failed, exception) -> {
                threadFailed = true;
                previous.uncaughtException(failed, exception);
            });
        }
    }

    private void onShutdown() {
        if (!threadFailed && (exitsWithZero || !exitWasRequested())) {
            actions.values().forEach(Runnable::run);
        }
    }

    /** Returns whether {@code System.exit} or a signal began the shutdown, rather than the end of the last thread. */
    private static boolean exitWasRequested() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Arrays::stream)
                .noneMatch(frame -> frame.getClassName().equals("java.lang.Shutdown")
                        && frame.getMethodName().equals("shutdown"));
    }

    /** Reads the status from the log record that {@link Runtime#exit} writes since JDK 21. */
    private static final class ExitStatusHandler extends Handler {
        /** The log manager holds a logger only weakly. */
        private static final Logger RUNTIME = Logger.getLogger("java.lang.Runtime");

        private final Runnable onZero;

        private ExitStatusHandler(Runnable onZero) {
            this.onZero = onZero;
        }

        static void install(Runnable onZero) {
            if (!RUNTIME.isLoggable(Level.FINE)) {
                // The application has not asked for these records, so its handlers must not get them.
                RUNTIME.setUseParentHandlers(false);
                RUNTIME.setLevel(Level.FINE);
            }
            RUNTIME.addHandler(new ExitStatusHandler(onZero));
        }

        @Override
        public void publish(LogRecord record) {
            if (String.valueOf(record.getMessage()).endsWith("status: 0")) {
                onZero.run();
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
