package dev.fusebox.lab.sim.invariant;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.MemberNames;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import dev.fusebox.lab.sim.watch.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * If a member dies in an otherwise healthy, intact group, every live member declares it failed within the bound B,
 * unless the group has burnt and moved to the next epoch by then.
 */
public final class CompletenessInvariant implements Invariant, RunListener {
    private final GroundTruth truth;
    private final TimeBounds bounds;
    private final List<ExpectedDetection> expectations = new ArrayList<>();
    private final Set<Integer> intact = new HashSet<>();
    private final List<Violation> violations = new ArrayList<>();
    private Map<Long, Long> madeNanos = new HashMap<>();
    private long epoch;
    private Set<Integer> roster = Set.of();
    private long lastFaultNanos = Long.MIN_VALUE / 2;

    private static final class ExpectedDetection {
        final long epoch;
        final long atNanos;
        final List<Integer> dead;
        final Set<Integer> survivors;
        final Map<Integer, Set<Integer>> convicted = new HashMap<>();
        final Set<Integer> notified = new HashSet<>();
        boolean disturbed;

        ExpectedDetection(long epoch, long atNanos, List<Integer> dead, Set<Integer> survivors) {
            this.epoch = epoch;
            this.atNanos = atNanos;
            this.dead = dead;
            this.survivors = survivors;
        }
    }

    /** Creates the invariant with the given time bounds. */
    public CompletenessInvariant(GroundTruth truth, TimeBounds bounds) {
        this.truth = truth;
        this.bounds = bounds;
    }

    @Override
    public String name() {
        return "completeness";
    }

    @Override
    public List<Violation> violations() {
        return violations;
    }

    @Override
    public void rosterMade(long atNanos, Roster made) {
        if (made.groupEpoch().epoch() != epoch) {
            epoch = made.groupEpoch().epoch();
            madeNanos.put(epoch, atNanos);
            intact.clear();
        }
        roster = new HashSet<>();
        made.members().forEach(m -> roster.add(MemberNames.number(m.id())));
    }

    @Override
    public void faultBegan(long atNanos, Fault fault) {
        boolean death = fault.action() instanceof Fault.Crash || fault.action() instanceof Fault.Kill;
        expectations.stream()
                .filter(d -> atNanos < d.atNanos + bounds.promiseNanos())
                .forEach(d -> d.disturbed = true);
        boolean calm = atNanos - lastFaultNanos > bounds.promiseNanos();
        lastFaultNanos = atNanos;
        List<Integer> dead = fault.action().members();
        boolean all = intact.containsAll(roster) && roster.containsAll(dead);
        // A majority survives, and each dead member still has an observer.
        if (death && calm && all && dead.size() * 3 < roster.size()) {
            Set<Integer> survivors = new HashSet<>(roster);
            dead.forEach(survivors::remove);
            expectations.add(new ExpectedDetection(epoch, atNanos, dead, survivors));
        }
    }

    @Override
    public void faultEnded(long atNanos, Fault fault) {
        lastFaultNanos = atNanos;
        expectations.stream()
                .filter(d -> atNanos < d.atNanos + bounds.promiseNanos())
                .forEach(d -> d.disturbed = true);
    }

    @Override
    public void onNotice(long atNanos, int member, Session session, Notice notice) {
        long about = notice.groupEpoch().epoch();
        switch (notice) {
            case Notice.FuseIntact now -> {
                if (about == epoch) {
                    intact.add(member);
                }
            }
            case Notice.FuseBurnt burnt -> {
                if (about == epoch) {
                    intact.remove(member);
                }
                expectations.stream().filter(d -> d.epoch == about).forEach(d -> d.notified.add(member));
            }
            case Notice.MemberFailed failed ->
                expectations.stream()
                        .filter(d -> d.epoch == about && atNanos <= d.atNanos + bounds.promiseNanos())
                        .forEach(d -> d.convicted
                                .computeIfAbsent(member, m -> new HashSet<>())
                                .add(MemberNames.number(failed.verdict().subject())));
            default -> {}
        }
    }

    @Override
    public void onEnd(long atNanos) {
        for (ExpectedDetection expectation : expectations) {
            long deadline = expectation.atNanos + bounds.promiseNanos();
            if (expectation.disturbed || deadline > atNanos) {
                continue;
            }
            boolean goneOn = madeNanos.getOrDefault(expectation.epoch + 1, Long.MAX_VALUE) <= deadline;
            for (int survivor : expectation.survivors) {
                boolean excused = (goneOn && expectation.notified.contains(survivor)) || !truth.live(survivor);
                Set<Integer> convicted = expectation.convicted.getOrDefault(survivor, Set.of());
                if (!excused && !convicted.containsAll(expectation.dead)) {
                    violations.add(new Violation(
                            name(),
                            deadline,
                            "%s has not convicted all of %s, dead since %.3f s"
                                    .formatted(
                                            MemberNames.name(survivor),
                                            expectation.dead.stream()
                                                    .map(MemberNames::name)
                                                    .toList(),
                                            expectation.atNanos / 1e9)));
                }
            }
        }
    }
}
