package dev.fusebox.agent.application;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Recognises a rolling update or a scale-down by the members that leave. Leaves that follow from a failure do not
 * count: the deletion of a pod that failed, and restarts in a burnt epoch. Time is an argument. Not thread-safe.
 */
final class PlannedChanges {
    /** How long a change lasts after a member has left: a rolling update stops the next pod within this time. */
    private static final long CHANGE_NANOS = Nanos.ofMillis(30_000);

    /** How long after its failure the leave of a member counts as a repair. */
    private static final long REPAIR_NANOS = Nanos.ofMillis(120_000);

    private final Supplier<List<Roster>> rosters;
    private final Map<MemberId, Long> failedNanos = new HashMap<>();
    private final Map<String, Long> burntEpochs = new HashMap<>();
    private List<Roster> known = List.of();
    private long untilNanos;

    PlannedChanges(Supplier<List<Roster>> rosters, long nowNanos) {
        this.rosters = rosters;
        this.untilNanos = nowNanos;
    }

    boolean underWay(long nowNanos) {
        return nowNanos - untilNanos < 0;
    }

    void onNotice(Notice notice, long nowNanos) {
        failedNanos.values().removeIf(atNanos -> nowNanos - atNanos >= REPAIR_NANOS);
        switch (notice) {
            case Notice.MemberFailed n -> failedNanos.put(n.verdict().subject(), nowNanos);
            case Notice.FuseBurnt n
            when n.cause().verdict().filter(VerdictKind.LEFT::equals).isEmpty() -> {
                burntEpochs.put(n.groupEpoch().group(), n.groupEpoch().epoch());
                n.cause().subjects().forEach(subject -> failedNanos.put(subject, nowNanos));
            }
            case Notice.RemovedFromGroup n -> burntEpochs.remove(n.groupEpoch().group());
            case Notice.MemberLeft n -> left(n, n.subject(), nowNanos);
            case Notice.RosterAcknowledged n -> revised(n, nowNanos);
            default -> {}
        }
    }

    /** A roster may drop a member before its leave arrives. */
    private void revised(Notice notice, long nowNanos) {
        List<Roster> before = ofEpoch(known, notice);
        known = rosters.get();
        for (Roster now : ofEpoch(known, notice)) {
            before.stream()
                    .flatMap(roster -> roster.members().stream())
                    .filter(member -> !now.contains(member.id()))
                    .forEach(member -> left(notice, member.id(), nowNanos));
        }
    }

    private static List<Roster> ofEpoch(List<Roster> all, Notice notice) {
        return all.stream()
                .filter(r -> r.groupEpoch().equals(notice.groupEpoch()))
                .toList();
    }

    private void left(Notice notice, MemberId member, long nowNanos) {
        boolean burnt = burntEpochs.getOrDefault(notice.groupEpoch().group(), 0L)
                == notice.groupEpoch().epoch();
        if (!burnt && !failedNanos.containsKey(member)) {
            untilNanos = nowNanos + CHANGE_NANOS;
        }
    }
}
