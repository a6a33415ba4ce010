package dev.fusebox.agent.loop;

/** Runs delayed actions. On the loop's thread. */
@FunctionalInterface
public interface DelayScheduler {
    /**
     * Runs the action once after the delay, unless it is cancelled first.
     *
     * @return a handle that cancels the action
     */
    Runnable after(long nanos, Runnable action);
}
