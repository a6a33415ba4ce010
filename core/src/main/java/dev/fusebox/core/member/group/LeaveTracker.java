package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message.LeaveTable;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Applies the leaves and returns of one epoch. They come from the member itself, from the operator, or in a large group
 * through the {@link LeaveRelay}.
 *
 * <p>A relayed leave has no proof. It is therefore not applied to a fixed contact that this member has heard: such a
 * contact announces its leave itself. The observers of a member are its fixed contacts and each other's, so a lying
 * peer cannot stop them from declaring it failed. Not thread-safe.
 */
public final class LeaveTracker {
    private final OwnState self;
    private final MembershipView members;
    private final FuseTable fuseTable;
    private final VerdictEvaluator verdicts;
    private final ReportedFailures reported;
    private final SelfIsolationDetector isolation;
    private final EffectCollector out;
    private final LeaveCounts counts;
    private final LeaveRelay relay;

    /** Fixed contacts that have advertised this epoch. A contact that has left sends its table before that. */
    private final Set<MemberId> heard = new HashSet<>();

    /** Members whose count rose and is not applied yet. */
    private final Set<MemberId> unapplied = new TreeSet<>();

    /** Members that left since the last {@link #drainLeftTo}. */
    private final Set<MemberId> newlyLeft = new HashSet<>();

    LeaveTracker(
            OwnState self,
            MembershipView members,
            FuseTable fuseTable,
            VerdictEvaluator verdicts,
            ReportedFailures reported,
            SelfIsolationDetector isolation,
            PeerConnections peers,
            EffectCollector out) {
        this.self = self;
        this.members = members;
        this.fuseTable = fuseTable;
        this.verdicts = verdicts;
        this.reported = reported;
        this.isolation = isolation;
        this.out = out;
        this.counts = new LeaveCounts(members.roster());
        this.relay = new LeaveRelay(self.id(), members, counts, peers);
    }

    /** Records that the member left as planned. */
    public void left(MemberId member) {
        if (fuseTable.left(groupEpoch(), member)) {
            members.leftOrReturned();
            newlyLeft.add(member);
        }
    }

    /** Cancels a leave, because the member is back or its exit was not planned. */
    public void notLeft(MemberId member) {
        if (fuseTable.returned(groupEpoch(), member)) {
            members.leftOrReturned();
            verdicts.forget(member);
        }
    }

    /** Records that the member's leave has ended. */
    public void returned(MemberId member, long nowNanos) {
        if (members.contains(member)) {
            reported.returned(member, nowNanos);
        }
        if (members.hasLeft(member)) {
            notLeft(member);
            isolation.onContact(nowNanos);
            out.publish(new Notice.MemberJoined(groupEpoch(), member));
        }
    }

    /** Ends this member's own leave. The silence of its peers during the leave does not count. */
    void endOwnLeave(long nowNanos) {
        reported.returned(self.id(), nowNanos);
        members.ownLeave(false);
        isolation.onLongStall(nowNanos);
    }

    /** Processes a peer's table. The entry about the peer itself counts as its own announcement. */
    public void onTable(MemberId from, LeaveTable table, long nowNanos) {
        if (!members.contains(from)) {
            out.count(MetricCounter.DROPPED_STRANGER);
            return;
        }
        unapplied.addAll(relay.merge(table, nowNanos));
        unapplied.remove(self.id());
        int ownCount = LeaveCounts.statedIn(table, from);
        if (unapplied.contains(from) && ownCount == counts.of(from) && !reported.contains(from)) {
            unapplied.remove(from);
            apply(from, nowNanos);
        }
    }

    /**
     * Handles a session of the peer that was not known before. A new agent has not left. A first contact proves no new
     * agent, so the peer's count decides.
     */
    void onHandshake(MemberId peer, boolean restarted, long nowNanos) {
        if (restarted || !counts.hasLeft(peer)) {
            notLeft(peer);
        }
        relay.sendTo(peer, nowNanos);
    }

    /** Records that the peer advertised this revision of the epoch. */
    void onAdvertised(MemberId peer, long revision, long nowNanos) {
        if (members.isFixedContact(peer)) {
            heard.add(peer);
        }
        relay.onAdvertised(peer, revision, nowNanos);
    }

    void revised() {
        counts.revised(members.roster());
        relay.revised();
        heard.removeIf(member -> !members.isFixedContact(member));
        unapplied.removeIf(member -> counts.of(member) == 0);
    }

    /** Returns whether this member has left, and its agent should go on running to pass on the leaves of others. */
    public boolean isRelaying() {
        return members.hasOwnLeave() && !members.isBurnt() && relay.isActive();
    }

    /** Hands over the members that need the verdict Left. A member whose pod terminates reaches no verdicts. */
    void drainLeftTo(Set<MemberId> toJudge) {
        if (!self.leaving()) {
            toJudge.addAll(newlyLeft);
        }
        newlyLeft.clear();
    }

    void advance(long nowNanos, EarliestDeadline next) {
        if (!unapplied.isEmpty()) {
            for (MemberId member : unapplied.stream().filter(this::trustsRelay).toList()) {
                unapplied.remove(member);
                apply(member, nowNanos);
            }
        }
        relay.advance(nowNanos, next);
    }

    /** Returns whether other members may speak for the member. A failure that the operator reported comes first. */
    private boolean trustsRelay(MemberId member) {
        return !heard.contains(member) && !reported.contains(member);
    }

    private void apply(MemberId member, long nowNanos) {
        if (counts.hasLeft(member)) {
            left(member);
        } else {
            returned(member, nowNanos);
        }
    }

    private GroupEpoch groupEpoch() {
        return members.roster().groupEpoch();
    }
}
