package dev.fusebox.agent.check;

import dev.fusebox.agent.pod.ApplicationCheck;
import java.util.function.Consumer;

/** Runs one attempt of an application check. */
@FunctionalInterface
public interface CheckAttempt {
    /** How an attempt has ended. */
    enum Result {
        PASSED,
        REFUSED,
        TIMED_OUT,
        WRONG_ANSWER;

        /** Returns the result of an attempt that has got an answer. */
        public static Result ofAnswer(boolean right) {
            return right ? PASSED : WRONG_ANSWER;
        }
    }

    /** Starts the attempt without blocking. Calls back once, within the timeout, on the loop's thread. */
    void start(ApplicationCheck.Kind kind, int timeoutMilliseconds, Consumer<Result> ended);
}
