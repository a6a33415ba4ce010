package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.Fuse;

/** What the operator is doing about a group. Each evaluation derives it anew. */
public enum GroupPhase {
    /** An epoch of another leader exists, and its agents get time to attach. Nothing is sent to them yet. */
    TAKING_OVER,
    /** The next epoch begins when enough members are ready: at first, and after each burn. */
    GATHERING,
    /** The roster is out, and the members connect. */
    FORMING,
    /** The members watch each other. */
    INTACT,
    /** The fuse burnt under reform Manual, and the resume annotation has no new value. */
    AWAITING_RESUME,
    /** The fuse burnt under fate RestartPods, and the survivors are being replaced. */
    REPLACING_PODS;

    /** Returns the phase of a group whose takeover has ended. */
    static GroupPhase of(Fuse fuse, boolean awaitsResume, PodReplacements replacements) {
        return switch (fuse) {
            case NONE -> GATHERING;
            case FORMING -> FORMING;
            case INTACT -> INTACT;
            case BURNT -> awaitsResume ? AWAITING_RESUME : replacements.due().isEmpty() ? GATHERING : REPLACING_PODS;
        };
    }

    /** Returns whether an epoch is under way, so that pods join and leave by revisions of its roster. */
    public boolean hasEpoch() {
        return this == FORMING || this == INTACT;
    }
}
