package dev.fusebox.core.fuse;

/** {@code FORMING -> INTACT -> BURNT}; a fuse that cannot form burns as well. Burnt is final. */
public enum FuseState {
    /** Not every member has acknowledged the roster yet. */
    FORMING,
    /** All members are watched, and all will be notified of a failure. */
    INTACT,
    /** The application was notified, once. The group can only re-form in the next epoch. */
    BURNT
}
