package dev.fusebox.lab.table;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.RunListener;
import java.util.HashSet;
import java.util.Set;

/** How long after its last member started a group is intact in the eyes of all. */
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

    /** In milliseconds; infinite if it never was. */
    double intactAfterMillis() {
        return allIntactNanos == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : (allIntactNanos - lastStartNanos) / 1e6;
    }
}
