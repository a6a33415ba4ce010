package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A burn is final: once a member is notified, no notice or view of it shows that epoch, or an earlier one, as unburnt.
 */
public final class BurnIsFinal implements Invariant, RunListener {
    private final StateGenerations generations = new StateGenerations();
    private final Map<MemberGeneration, Long> burnt = new HashMap<>();
    private final List<Violation> violations = new ArrayList<>();

    private record MemberGeneration(int member, int generation) {}

    @Override
    public String name() {
        return "burnIsFinal";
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
        long epoch = notice.groupEpoch().epoch();
        MemberGeneration key = key(member);
        switch (notice) {
            case Notice.FuseBurnt burn -> burnt.merge(key, epoch, Math::max);
            case Notice.FuseIntact intact -> check(atNanos, key, epoch, "said Intact");
            case Notice.RosterAcknowledged acknowledged -> check(atNanos, key, epoch, "acknowledged a roster");
            default -> {}
        }
    }

    @Override
    public void viewed(long atNanos, int member, Session session, GroupView view) {
        if (view.fuse() != FuseState.BURNT) {
            check(atNanos, key(member), view.groupEpoch().epoch(), "showed " + view.fuse());
        }
    }

    private MemberGeneration key(int member) {
        return new MemberGeneration(member, generations.of(member));
    }

    private void check(long atNanos, MemberGeneration key, long epoch, String what) {
        if (epoch <= burnt.getOrDefault(key, 0L)) {
            violations.add(new Violation(
                    name(),
                    atNanos,
                    MemberNames.name(key.member) + " " + what + " for epoch " + epoch
                            + " after it was told that it burnt"));
        }
    }
}
