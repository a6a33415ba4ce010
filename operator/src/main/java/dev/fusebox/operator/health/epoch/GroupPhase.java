package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.Fuse;

/**
 * Where a FailureGroup is in its cycle, which decides what the operator does next. A group gathers ready pods, forms an
 * epoch from them, and stays intact until a failure burns its fuse. Then it gathers again. The phase is not stored; the
 * operator derives it anew in each pass over the group.
 */
public enum GroupPhase {
    /**
     * A new leader of the operator waits for the agents to connect and report the epoch. It sends no member list yet.
     */
    TAKING_OVER,
    /** No epoch is under way. The next one begins when enough pods are ready. */
    GATHERING,
    /** The epoch has begun: its members get the list of their peers, and connect to each other. */
    FORMING,
    /** All members with which the epoch began have connected, and they watch each other. */
    INTACT,
    /**
     * The epoch has ended under {@code reform: Manual}, and a person has yet to allow the next one, by changing the
     * group's resume annotation.
     */
    AWAITING_RESUME,
    /** The epoch has ended under {@code fate: RestartPods}, and the pods that did not fail are being replaced. */
    REPLACING_PODS;

    /** Returns the phase of a group that is past {@link #TAKING_OVER}. */
    static GroupPhase of(Fuse fuse, boolean awaitsResume, PodReplacements replacements) {
        return switch (fuse) {
            case NONE -> GATHERING;
            case FORMING -> FORMING;
            case INTACT -> INTACT;
            case BURNT -> awaitsResume ? AWAITING_RESUME : replacements.due().isEmpty() ? GATHERING : REPLACING_PODS;
        };
    }

    /**
     * Returns whether an epoch is under way, so that pods join and leave that epoch instead of waiting for the next.
     */
    public boolean hasEpoch() {
        return this == FORMING || this == INTACT;
    }
}
