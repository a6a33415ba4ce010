package dev.fusebox.lab.sim.watch;

import dev.fusebox.core.roster.MemberId;

/** Converts between the protocol's member ids and the simulator's member indexes. */
public final class MemberNames {
    private MemberNames() {}

    /** Returns N for the id mN. */
    public static int number(MemberId member) {
        return Integer.parseInt(member.value(), 1, member.value().length(), 10);
    }

    /** Returns the name mN for the index N. */
    public static String name(int member) {
        return "m" + member;
    }
}
