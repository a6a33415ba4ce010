package dev.fusebox.demo.group;

import java.util.Locale;

/** What a button does to a member. */
public enum Fault {
    /** The agent gets SIGKILL. When it is healed, a new pod takes its place. */
    KILL,
    /** The agent gets SIGSTOP, and SIGCONT when it is healed. */
    FREEZE,
    /** The agent runs, but no packet reaches or leaves it. */
    CUT,
    /** The agent runs, but its worker computes no further step in this epoch. */
    HANG;

    /** Returns the page's word for the fault. */
    public String action() {
        return name().toLowerCase(Locale.ROOT);
    }
}
