package dev.fusebox.lab.check;

import dev.fusebox.lab.text.BadInput;
import java.util.List;

/**
 * Limits on what may happen in one run. Message loss is not limited: every message may be lost.
 *
 * @param members the group size, 2 to 4
 * @param epochs how many epochs the operator forms, 1 or 2
 * @param formed whether a run starts from an intact group, instead of from members without a roster
 * @param faults the total number of faults of the kinds below
 * @param crashes agent crashes; each agent may restart, with or without its persisted state
 * @param stalls agent stalls, which the agent notices when it resumes
 * @param signals burns requested by applications
 * @param cuts cuts of the link between two members; each may heal
 * @param renewals stream renewals, after which epochs are advertised again although nothing changed
 * @param removals removals of a burnt group by the operator, which then sends the old roster again
 * @param inFlight a new message is sent only while fewer are in flight; a reply takes the place of its request
 */
record SearchBounds(
        int members,
        int epochs,
        boolean formed,
        int faults,
        int crashes,
        int stalls,
        int signals,
        int cuts,
        int renewals,
        int removals,
        int inFlight) {
    private static final int MAX = 3;

    SearchBounds {
        inRange("members", members, 2, 4);
        inRange("epochs", epochs, 1, 2);
        inRange("faults", faults, 0, 9);
        inRange("crashes", crashes, 0, MAX);
        inRange("stalls", stalls, 0, MAX);
        inRange("signals", signals, 0, MAX);
        inRange("cuts", cuts, 0, MAX);
        inRange("renewals", renewals, 0, MAX);
        inRange("removals", removals, 0, MAX);
        inRange("in-flight", inFlight, 1, 6);
    }

    /**
     * Returns the default bounds, which take a few minutes to explore: all pairs of faults in a formed group, every
     * single fault while the group forms, an agent crash combined with a second epoch (two members are enough for
     * that), and an agent crash combined with the removal of the group.
     */
    static List<SearchBounds> usual(int members) {
        return List.of(
                new SearchBounds(members, 1, true, 2, 1, 1, 1, 2, 1, 1, 1),
                new SearchBounds(members, 1, false, 1, 1, 1, 1, 1, 1, 0, 1),
                new SearchBounds(2, 2, true, 2, 1, 0, 1, 0, 0, 0, 1),
                new SearchBounds(members, 1, true, 3, 1, 0, 1, 0, 0, 1, 1));
    }

    /** Returns bounds with one epoch, one message in flight, and a limit on the total number of faults only. */
    static SearchBounds of(int members, boolean formed, int faults) {
        int each = Math.min(faults, MAX);
        return new SearchBounds(members, 1, formed, faults, each, each, each, each, each, each, 1);
    }

    /** Returns the limit for one kind of fault. */
    int of(GroupState.FaultKind use) {
        return switch (use) {
            case CRASH -> crashes;
            case STALL -> stalls;
            case SIGNAL -> signals;
            case CUT -> cuts;
            case RENEWAL -> renewals;
            case REMOVAL -> removals;
        };
    }

    private static void inRange(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new BadInput("--" + name + " must be " + min + " to " + max + ", not " + value);
        }
    }

    /** Describes the bounds in one line. */
    String description() {
        return (formed ? "formed group" : "from the beginning") + ", " + members + " members, " + epochs
                + (epochs == 1 ? " epoch" : " epochs") + ", faults " + faults + " (crashes " + crashes + ", stalls "
                + stalls + ", signals " + signals + ", cuts " + cuts + ", renewals " + renewals + ", removals "
                + removals + "), in flight " + inFlight;
    }
}
