package dev.fusebox.core.member;

/** Why a member was removed from a group. */
public enum RemovalReason {
    /** The pod is terminating or has finished. */
    POD_ENDING,
    /** The pod was deleted by force and still runs, possibly next to a new pod of the same name. */
    POD_DELETED,
    /** The group no longer selects the pod, or a roster omits the member. */
    NOT_SELECTED,
    /** The group was deleted. */
    GROUP_DELETED,
    /** The operator gave no reason. */
    UNKNOWN;

    /** Returns whether the pod ends anyway, so that its application needs no notification. */
    public boolean planned() {
        return this == POD_ENDING;
    }
}
