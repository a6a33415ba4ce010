package dev.fusebox.demo.group;

import java.util.Locale;

/** What a button does to a member. */
public enum Fault {
    /** The agent gets SIGKILL. A new pod takes its place. */
    KILL,
    /** The agent gets SIGSTOP, and later SIGCONT. */
    FREEZE,
    /** The agent runs, but no packet reaches or leaves it. */
    CUT,
    /** The agent runs, but its worker computes no step. */
    HANG;

    /** Returns the page's word for the fault. */
    public String action() {
        return name().toLowerCase(Locale.ROOT);
    }
}
