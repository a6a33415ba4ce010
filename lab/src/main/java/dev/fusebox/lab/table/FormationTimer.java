package dev.fusebox.lab.table;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.RunListener;
import java.util.HashSet;
import java.util.Set;

/** Measures the time from the last member's start until all members report the fuse as intact. */
final class FormationTimer implements RunListener {
    private final int members;
    private final Set<Integer> intact = new HashSet<>();
    private long lastStartNanos;
    private long allIntactNanos = Long.MAX_VALUE;

    FormationTimer(int members) {
        this.members = members;
    }

    @Override
    public void started(long atNanos, int member, Session session) {
        lastStartNanos = atNanos;
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (notice instanceof Notice.FuseIntact && intact.add(member) && intact.size() == members) {
            allIntactNanos = atNanos;
        }
    }

    /** Returns the measured time, or infinity if the group never became intact. */
    double intactAfterMillis() {
        return allIntactNanos == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : (allIntactNanos - lastStartNanos) / 1e6;
    }
}
