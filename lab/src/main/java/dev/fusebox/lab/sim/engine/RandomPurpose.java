package dev.fusebox.lab.sim.engine;

/** The uses of random numbers. Each (seed, entity, purpose) has its own stream. */
public enum RandomPurpose {
    /** A member's own draws: session, phases, jitter, back-off, nonces. */
    MEMBER,
    /** Whether a message of a link is lost, duplicated or reordered. */
    LOSS,
    /** How long a message of a link takes. */
    DELAY,
    /** Where a member's monotonic clock starts. */
    CLOCK,
    /** The key with which a member signs probe replies. */
    SECRET,
    /** Delays between a member and the operator, and the member's reconnects. */
    OPERATOR,
    /** The values that a lying member forges. */
    LIE,
    /** The start times of the members. */
    FAULT,
    /** The contents of a generated scenario. */
    SCENARIO,
    /** How long a member on a busy node waits for the CPU. */
    PROCESSOR,
    /** The load of a busy node during one second. */
    BUSY_SECOND,
    /** The job's computing times, and the phases of the members' samples. */
    JOB
}
