package dev.fusebox.agent.check;

import dev.fusebox.agent.pod.ApplicationCheck;
import java.util.function.Consumer;

/** CheckClient once. */
@FunctionalInterface
public interface CheckAttempt {
    /** Begins, and says once whether the application is well, within the timeout; on the loop's thread. Never blocks. */
    void start(ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Boolean> healthy);
}
