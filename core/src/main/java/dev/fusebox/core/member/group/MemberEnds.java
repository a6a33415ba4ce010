package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.SubjectMonitor.Reachability;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Judges the ends of one epoch's members that need no votes: leaves, the operator's facts, and the own application's
 * failure. Unlike a vote, such a fact is still true after a stall. Not thread-safe.
 */
public final class MemberEnds {
    /** A member whose heartbeat is this late when it is removed has failed. A busy node delays it by less. */
    private static final long SILENT_NANOS = Nanos.ofMillis(3_000);

    private final OwnState self;
    private final GroupProtocol group;
    private final GroupCallbacks host;
    private final MembershipView members;
    private final VerdictEvaluator verdicts;
    private final ReportedFailures reported;
    private final FuseTable fuseTable;
    private final Set<MemberId> unjudged = new TreeSet<>();

    /** The members whose leave began because their work was done. */
    private final Set<MemberId> finished = new HashSet<>();

    MemberEnds(
            OwnState self,
            GroupProtocol group,
            GroupCallbacks host,
            VerdictEvaluator verdicts,
            ReportedFailures reported,
            FuseTable fuseTable) {
        this.self = self;
        this.group = group;
        this.host = host;
        this.members = group.members();
        this.verdicts = verdicts;
        this.reported = reported;
        this.fuseTable = fuseTable;
    }

    /** Records a member's own announcement of its leave. */
    public void announced(MemberId member, boolean hasFinished) {
        if (hasFinished && members.contains(member)) {
            finished.add(member);
        } else if (!members.hasLeft(member)) {
            finished.remove(member);
        }
        group.leaves().left(member);
        group.witnesses().onLeave(member, hasFinished);
    }

    /** Records a fact that only Kubernetes knows. The operator may repeat it. */
    public void reported(Input.FactReported fact, long nowNanos) {
        MemberId member = fact.subject();
        if (!members.contains(member)) {
            return;
        }
        switch (fact.fact()) {
            case POD_LEFT -> removed(member, false, nowNanos);
            case POD_DEPARTED -> removed(member, true, nowNanos);
            case POD_FAILED -> {
                group.leaves().notLeft(member);
                failed(fact, nowNanos);
            }
            case POD_GONE, NODE_GONE, CONTAINER_RESTARTED -> failed(fact, nowNanos);
        }
    }

    private void failed(Input.FactReported fact, long nowNanos) {
        if (!hasLeft(fact.subject())) {
            reported.add(fact, nowNanos);
        }
    }

    /** Judges each member that the next revision drops. A new leader cannot name a pod that went before its term. */
    void before(Roster next, boolean needsAllRanks, long nowNanos) {
        if (next.isNewerThan(members.roster())
                && next.contains(self.id())
                && group.fuse().state() == FuseState.INTACT) {
            members.roster().members().stream()
                    .map(RosterMember::id)
                    .filter(member -> !next.contains(member)
                            && members.hasJoined(member)
                            && !hasLeft(member)
                            && !reported.contains(member))
                    .toList()
                    .forEach(member -> removed(member, needsAllRanks, nowNanos));
        }
        judge(nowNanos);
    }

    boolean waitsAfterFinishing(MemberId member) {
        return finished.contains(member) && !group.witnesses().hasResigned(member);
    }

    void revised() {
        finished.removeIf(member -> !members.contains(member));
    }

    private void removed(MemberId member, boolean needed, long nowNanos) {
        boolean own = member.equals(self.id());
        if (wasSilent(member, nowNanos)) {
            Verdict verdict = new Verdict(member, VerdictKind.UNREACHABLE, true, "it was silent when it was removed");
            verdicts.record(verdict, nowNanos);
            group.burn(verdict, nowNanos);
        } else if (needed && !(hasLeft(member) && (own || finished.contains(member)))) {
            BurnCause cause = BurnCause.signal(Trigger.DEPARTS, List.of(member), self.id(), BurnCause.DEPARTURE);
            host.carryOut(fuseTable.burn(group.groupEpoch(), cause, nowNanos), nowNanos);
        }
        if (!own) {
            announced(member, false);
        }
    }

    private boolean wasSilent(MemberId member, long nowNanos) {
        return group.fuse().state() == FuseState.INTACT
                && !self.leaving()
                && !hasLeft(member)
                && verdicts.isWatched(member)
                && verdicts.find(member)
                        .filter(suspicion -> !suspicion.count().vouchers().isEmpty())
                        .isEmpty()
                && group.monitor(member)
                        .filter(monitor -> monitor.reachability() == Reachability.SILENT
                                || monitor.reachability() == Reachability.UNRESPONSIVE)
                        .filter(monitor -> nowNanos - monitor.lastAliveNanos() >= group.intervalNanos() + SILENT_NANOS)
                        .isPresent();
    }

    private boolean hasLeft(MemberId member) {
        return member.equals(self.id()) ? members.hasOwnLeave() : members.hasLeft(member);
    }

    /** Returns the members whose end has no verdict yet. */
    Set<MemberId> unjudged() {
        if (self.failure().isPresent()) {
            unjudged.add(self.id());
        }
        unjudged.addAll(reported.details().keySet());
        group.leaves().drainLeftTo(unjudged);
        if (!unjudged.isEmpty()) {
            unjudged.removeIf(member ->
                    !members.contains(member) || verdicts.verdict(member).isPresent());
        }
        return unjudged;
    }

    /** Reaches the verdicts now, because the next input may erase their facts. Checks no deadline. */
    public void judge(long nowNanos) {
        if (self.leaving() || group.fuse().state() == FuseState.FORMING) {
            return;
        }
        Set<MemberId> due = new TreeSet<>(unjudged());
        self.failure().ifPresent(failure -> due.add(self.id()));
        var withoutVotes = new VerdictEvaluator.EvaluationContext(
                false, self.id(), self.failure(), reported.details(), Map.of(), false, nowNanos);
        verdicts.judgeOnly(due, withoutVotes).forEach(verdict -> group.burn(verdict, nowNanos));
    }
}
