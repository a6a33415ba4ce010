package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A member whose epoch burnt while its host was suspended is notified within 2 s of coming back. If another fault holds
 * up processes or packets in those 2 s, only the bound of {@link NotificationGuarantee} applies.
 */
public final class NotifiedAfterSuspension implements Invariant, RunListener {
    private static final long BOUND_NANOS = 2_000_000_000L;

    private final List<Fault> faults;
    private final List<Violation> violations = new ArrayList<>();
    private final Set<Long> burnt = new TreeSet<>();

    /** The epoch that each member holds as intact. */
    private final Map<Integer, Long> intact = new TreeMap<>();

    /** When each member came back that still has to be notified. */
    private final Map<Integer, Long> backNanos = new TreeMap<>();

    /** Creates the invariant for a run with these faults. */
    public NotifiedAfterSuspension(List<Fault> faults) {
        this.faults = List.copyOf(faults);
    }

    @Override
    public String name() {
        return "suspension";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void faultEnded(long atNanos, Fault fault) {
        if (fault.action() instanceof Fault.Suspend suspend
                && faults.stream().noneMatch(other -> holdsUp(other, atNanos))) {
            suspend.members().stream()
                    .filter(member -> burnt.contains(intact.getOrDefault(member, 0L)))
                    .forEach(member -> backNanos.putIfAbsent(member, atNanos));
        }
    }

    private static boolean holdsUp(Fault fault, long fromNanos) {
        Fault.Action action = fault.action();
        boolean processes = action instanceof Fault.Pause
                || action instanceof Fault.Suspend
                || action instanceof Fault.Blink
                || action instanceof Fault.Starve
                || action instanceof Fault.Busy;
        boolean packets = action instanceof Fault.Drop
                || action instanceof Fault.Link
                || action instanceof Fault.Partition
                || action instanceof Fault.Delay;
        return (processes || packets) && fault.untilNanos() > fromNanos && fault.atNanos() < fromNanos + BOUND_NANOS;
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        if (notice instanceof Notice.FuseIntact) {
            intact.put(member, notice.groupEpoch().epoch());
        } else if (notice instanceof Notice.FuseBurnt) {
            burnt.add(notice.groupEpoch().epoch());
            endWait(atNanos, member);
        }
    }

    @Override
    public void stopped(long atNanos, int member) {
        endWait(atNanos, member);
    }

    @Override
    public void onEnd(long atNanos) {
        List.copyOf(backNanos.keySet()).forEach(member -> endWait(atNanos, member));
    }

    private void endWait(long atNanos, int member) {
        Long epoch = intact.remove(member);
        Long sinceNanos = backNanos.remove(member);
        if (sinceNanos != null && atNanos - sinceNanos > BOUND_NANOS) {
            violations.add(new Violation(
                    name(),
                    atNanos,
                    "%s was back for %.3f s without being told that epoch %d burnt"
                            .formatted(MemberNames.name(member), (atNanos - sinceNanos) / 1e9, epoch)));
        }
    }
}
