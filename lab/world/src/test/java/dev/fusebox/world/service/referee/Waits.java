package dev.fusebox.world.service.referee;

/** The waits that the manual promises to users, in seconds. The product's own constants are not used. */
final class Waits {
    /** The longest delay by a starting member, and the time after which a blocked repair stalls the group. */
    static final int LONGEST_SECONDS = 600;

    /** Init containers that run for longer stall the group. */
    static final int INIT_SECONDS = 1_800;

    /** The defaults of minIntervalSeconds and stormCooldownSeconds, and the warm-up of a new leader. */
    static final int PAUSE_SECONDS = 60;

    /** The default of maxActions. */
    static final int MAX_ACTIONS = 5;

    /** What Fusebox gets beyond each wait, to gather evidence, read objects and repeat a refused request. */
    static final int SLACK_SECONDS = 60;

    private Waits() {}
}
