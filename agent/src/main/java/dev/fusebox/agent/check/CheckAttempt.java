package dev.fusebox.agent.check;

import dev.fusebox.agent.pod.ApplicationCheck;
import java.util.function.Consumer;

/** Runs one attempt of an application check. */
@FunctionalInterface
public interface CheckAttempt {
    /** Starts the attempt without blocking. Calls back once, within the timeout, on the loop's thread. */
    void start(ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Boolean> healthy);
}
