package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** An application is notified of a burn at most once per epoch, even across restarts with persisted state. */
public final class NotifiedOnce implements Invariant, RunListener {
    private final StateGenerations generations = new StateGenerations();
    private final Set<Notification> notifications = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();

    private record Notification(int member, int generation, long epoch) {}

    @Override
    public String name() {
        return "toldOnce";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void started(long atNanos, int member, Session session) {
        generations.started(member, session);
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (notice instanceof Notice.FuseBurnt burnt) {
            long epoch = burnt.groupEpoch().epoch();
            if (!notifications.add(new Notification(member, generations.of(member), epoch))) {
                violations.add(new Violation(
                        name(), atNanos, MemberNames.name(member) + " was told twice that epoch " + epoch + " burnt"));
            }
        }
    }
}
