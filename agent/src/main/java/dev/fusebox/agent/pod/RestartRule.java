package dev.fusebox.agent.pod;

/**
 * When this agent may restart its own pod's containers without asking the operator.
 *
 * @param allowed true if the mode is Enforce, there is no pause or opt-out, and nothing else restarts this pod
 * @param delayMilliseconds time for the application to flush between notification and restart, 0 to 600000
 * @param maxActions restarts in each window, 1 to 1000
 * @param windowSeconds 1 to 86400
 */
public record RestartRule(boolean allowed, int delayMilliseconds, int maxActions, int windowSeconds) {
    /** The default for a roster without a rule. */
    public static final RestartRule FORBIDDEN = new RestartRule(false, 0, 1, 86_400);

    /** The most restarts that a window may allow. */
    public static final int MAX_ACTIONS = 1_000;

    public RestartRule {
        RangeCheck.check("restart delay", delayMilliseconds, 0, 600_000);
        RangeCheck.check("restarts in a window", maxActions, 1, MAX_ACTIONS);
        RangeCheck.check("seconds of a window", windowSeconds, 1, 86_400);
    }
}
