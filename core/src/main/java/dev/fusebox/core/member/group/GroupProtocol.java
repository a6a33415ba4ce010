package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.link.Backoff;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message.Burn;
import dev.fusebox.core.message.Message.HelpResult;
import dev.fusebox.core.message.Message.ProbeReply;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.EarliestDeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * One member's protocol for one epoch of one group: monitors subjects, collects votes, reaches verdicts and burns the
 * fuse. Each epoch gets a new object, so no state carries over. Not thread-safe.
 */
public final class GroupProtocol {
    private final GroupCallbacks host;
    private final OwnState self;
    private final PeerConnections peers;
    private final EffectCollector out;
    private final FuseTable fuseTable;
    private final EpochFuse fuse;
    private final MembershipView members;
    private final JoinTracker joinTracker;
    private final VerdictEvaluator verdicts;
    private final OwnVotes ownVotes;
    private final Prober prober;
    private final SelfIsolationDetector isolation;
    private final DetectorFeed feed;
    private final RevalidationSchedule revalidation = new RevalidationSchedule();
    private final Map<MemberId, SubjectMonitor> monitors = new TreeMap<>();
    private final ReportedFailures reported;
    private final VerdictBroadcast broadcast;
    private final LeaveTracker leaves;
    private final RollCall rollCall;
    private final Witnesses witnesses;
    private final MemberEnds ends;

    private long watchedChanges = -1;

    GroupProtocol(
            GroupCallbacks host,
            OwnState self,
            PeerConnections peers,
            EffectCollector out,
            FuseTable fuseTable,
            EpochFuse fuse,
            FlapDamping flapDamping,
            long nowNanos) {
        this.host = host;
        this.self = self;
        this.peers = peers;
        this.out = out;
        this.fuseTable = fuseTable;
        this.fuse = fuse;
        this.members = new MembershipView(self.id(), fuse, nowNanos);
        this.verdicts = new VerdictEvaluator(fuse.groupEpoch(), members, flapDamping, out);
        this.ownVotes = new OwnVotes(fuse.groupEpoch(), self, members, peers, out);
        this.reported = new ReportedFailures(verdicts);
        this.broadcast = new VerdictBroadcast(self.id(), members, verdicts, monitors, ownVotes, peers);
        this.prober = new Prober(self, members, fuseTable, verdicts, peers, out);
        this.joinTracker = new JoinTracker(members, out, host, nowNanos);
        this.isolation = new SelfIsolationDetector(
                self.id(), monitors, verdicts, flapDamping, this::finalProbe, prober::roundLengthNanos, nowNanos);
        this.feed = new DetectorFeed(fuse, members, monitors, self, peers, out, nowNanos);
        this.rollCall = new RollCall(self.id(), members, peers);
        this.witnesses = new Witnesses(members, peers, rollCall, fuse.persisted());
        this.leaves = new LeaveTracker(self, members, fuseTable, verdicts, reported, isolation, peers, out);
        this.ends = new MemberEnds(self, this, host, verdicts, reported, fuseTable);
    }

    // ---- queries ----

    public GroupEpoch groupEpoch() {
        return fuse.groupEpoch();
    }

    /** Returns the fuse of this epoch. */
    public EpochFuse fuse() {
        return fuse;
    }

    /** Returns the members and their watch graph. */
    public MembershipView members() {
        return members;
    }

    /**
     * Adds the subjects that should send a message every interval. Omits those known to be unresponsive, so that
     * their streams are not dropped.
     */
    void addExpectedTo(List<MemberId> expected) {
        for (Map.Entry<MemberId, SubjectMonitor> monitor : monitors.entrySet()) {
            if (monitor.getValue().reachability() != SubjectMonitor.Reachability.UNRESPONSIVE) {
                expected.add(monitor.getKey());
            }
        }
    }

    public Witnesses witnesses() {
        return witnesses;
    }

    public RollCall rollCall() {
        return rollCall;
    }

    VerdictBroadcast broadcast() {
        return broadcast;
    }

    long intervalNanos() {
        return detection().intervalNanos();
    }

    private DetectionSettings detection() {
        return fuse.roster().detection();
    }

    public GroupView view(long nowNanos) {
        return views().at(nowNanos);
    }

    /**
     * Returns this member's active votes, and its vouches for subjects that other observers vote against: all that a
     * newly connected receiver needs.
     */
    public List<Evidence> ownStatements() {
        return verdicts.all().stream()
                .filter(s -> !s.votes.voters().isEmpty())
                .flatMap(s -> s.votes.of(self.id()).stream())
                .filter(e -> !(e.statement() instanceof Evidence.Withdrawal))
                .toList();
    }

    /** Returns the members that this one observes. */
    public List<ObserverView.Subject> subjects(long nowNanos) {
        return views().subjects(nowNanos);
    }

    GroupViewBuilder views() {
        return new GroupViewBuilder(fuse, members, verdicts, monitors);
    }

    // ---- roster and joins ----

    void revised(long nowNanos) {
        if (members.others().isEmpty()) {
            // The time in which a last member had no peer to hear is no silence.
            isolation.onContact(nowNanos);
        }
        for (MemberId member : members.rejoining()) {
            if (ends.waitsAfterFinishing(member)) {
                // A new leader lists a member as new until its agent attaches. This one would announce its return.
                continue;
            }
            fuseTable.rejoins(groupEpoch(), member);
            members.forgetJoin(member, nowNanos);
            verdicts.forget(member);
        }
        members.revised(nowNanos);
        leaves.revised();
        witnesses.revised();
        ends.revised();
        reported.retain(members::contains);
        joinTracker.revised(nowNanos);
        verdicts.revised();
        if (feed.revised()) {
            monitors.keySet().forEach(subject -> unwatched(subject, nowNanos));
            monitors.clear();
            // Silence under the earlier interval must not count against a shorter timeout.
            isolation.onLongStall(nowNanos);
        }
    }

    /** Records the acknowledgements in a peer's valid advertisement of this epoch. */
    void onAdvertised(MemberId peer, AdvertisedEpoch advertised, long nowNanos) {
        List<MemberId> first = new ArrayList<>(members.acknowledgeAll(advertised));
        if (members.acknowledge(peer, advertised.revision())) {
            first.add(peer);
        }
        onJoined(first, nowNanos);
        leaves.onAdvertised(peer, advertised.revision(), nowNanos);
        witnesses.onAdvertised(peer);
    }

    private void onJoined(List<MemberId> first, long nowNanos) {
        if (!first.isEmpty()) {
            isolation.onContact(nowNanos);
            joinTracker.onJoin(nowNanos);
            first.forEach(memberId -> {
                fuseTable.acknowledged(groupEpoch(), memberId);
                out.publish(new Notice.MemberJoined(groupEpoch(), memberId));
            });
        }
    }

    /** Publishes that the fuse is intact. */
    void intact(long revision) {
        out.publish(new Notice.FuseIntact(groupEpoch(), revision));
    }

    /** Returns the leaves and returns of this epoch. */
    public LeaveTracker leaves() {
        return leaves;
    }

    /** Records that the peer advertises a later epoch of this group. */
    void movedOn(MemberId memberId) {
        members.moveOn(memberId);
    }

    public MemberEnds ends() {
        return ends;
    }

    // ---- input from members ----

    /** Records contact with the member. */
    void onContact(MemberId from, long nowNanos) {
        if (members.hasJoined(from) && !members.hasLeft(from)) {
            isolation.onContact(nowNanos);
        }
    }

    /** Returns how long this member has heard too few of its peers; 0 if it needs to hear none. */
    public long silenceNanos(long nowNanos) {
        return needsPeers() ? isolation.silenceNanos(nowNanos) : 0;
    }

    private boolean needsPeers() {
        return !self.leaving()
                && !members.hasOwnLeave()
                && fuse.state() == FuseState.INTACT
                && !members.others().isEmpty();
    }

    /** Returns the monitor of the subject, if this member observes it. */
    public Optional<SubjectMonitor> monitor(MemberId subject) {
        return Optional.ofNullable(monitors.get(subject));
    }

    /** Records that the subject's host accepted the connection of a probe. */
    public void accepted(MemberId subject, long nonce, long nowNanos) {
        onContact(subject, nowNanos);
        monitor(subject).ifPresent(w -> w.accepted(nonce, nowNanos));
    }

    /** Processes a helper's result. A forwarded reply counts only if the subject produced it for this probe. */
    public void onHelpResult(MemberId helper, HelpResult result) {
        monitor(result.subject())
                .filter(w -> w.wasHelpRequested(helper, result.nonce()))
                .ifPresent(monitor -> {
                    Optional<RosterMember> subject = fuse.roster().member(result.subject());
                    Predicate<ProbeReply> given = reply -> reply.nonce() == result.nonce()
                            && subject.filter(member -> self.identity().isAnswerOf(member, reply))
                                    .isPresent();
                    if (result.reply().stream().allMatch(given)) {
                        monitor.onHelpResult(result);
                    } else {
                        out.count(MetricCounter.DROPPED_UNPROVEN);
                    }
                });
    }

    /** Returns the feed for detectors that do not use plain heartbeats. */
    public DetectorFeed feed() {
        return feed;
    }

    /** Handles a peer's new session: discards the peer's statements and sends it this member's statements again. */
    void sessionChanged(MemberId memberId, boolean restarted, long nowNanos) {
        leaves.onHandshake(memberId, restarted, nowNanos);
        verdicts.all().forEach(s -> s.votes.forget(memberId));
        ownStatements().stream()
                .filter(own -> members.observersOf(own.subject()).contains(memberId))
                .forEach(own -> peers.sendReliably(memberId, own, nowNanos));
    }

    /** Processes an observer's statement. The caller has checked its origin. */
    public void onEvidence(Evidence statement, MemberId from, long nowNanos) {
        MemberId subject = statement.subject();
        if (!members.contains(statement.observer()) || !members.contains(subject)) {
            out.count(MetricCounter.DROPPED_STRANGER);
        } else if (statement.flooded() && statement.statement() instanceof Evidence.Vouch) {
            broadcast.onObjection(subject, from, nowNanos);
        } else if (!statement.aboutLoss() && monitors.containsKey(subject)) {
            if (!verdicts.of(subject).votes.record(statement, nowNanos)) {
                out.count(MetricCounter.DROPPED_STALE);
            } else if (statement.statement() instanceof Evidence.Vouch) {
                monitor(subject).orElseThrow().vouchedFor(nowNanos);
            }
        }
    }

    void burn(Verdict verdict, long nowNanos) {
        if (verdict.kind() == VerdictKind.LEFT && !fuse.roster().burnOnLeave()) {
            return;
        }
        BurnCause cause = new BurnCause(
                BurnCause.Kind.VERDICT,
                Optional.of(verdict.kind()),
                List.of(verdict.subject()),
                self.id(),
                verdict.detail(),
                verdict.uncorroborated(),
                switch (verdict.kind()) {
                    case APPLICATION_FAILED ->
                        verdict.subject().equals(self.id()) ? self.failureTrigger() : Trigger.NONE;
                    case REPORTED ->
                        reported.isRestart(verdict.subject()) ? Trigger.PROCESS_ENDED : Trigger.POD_REMOVED;
                    default -> Trigger.NONE;
                });
        List<FuseEffect> effects = fuseTable.burn(groupEpoch(), cause, nowNanos);
        host.carryOut(effects, nowNanos);
        // The verdicts of an isolated member may rest on delayed votes.
        boolean isolated = verdicts.verdict(self.id())
                .filter(own -> own.kind() == VerdictKind.ISOLATED)
                .isPresent();
        if (effects.isEmpty() && verdict.kind() == VerdictKind.UNREACHABLE && !isolated) {
            broadcast.spread(new Burn(groupEpoch(), cause), self.id(), nowNanos);
        }
    }

    // ---- time ----

    /** Reports a stall to the monitors. Loop time does not show the stall, and a subject may have died during it. */
    public void onStall(long stallNanos, long nowNanos) {
        isolation.endAnsweredProbe(detection(), nowNanos);
        monitors.values().forEach(monitor -> monitor.onStall(stallNanos, nowNanos));
    }

    /**
     * Handles a restart, in which this member may have missed a burn. Allows extra time for peers that dial this member
     * only after their back-off.
     */
    void restarted(long nowNanos) {
        onLongStall(nowNanos);
        isolation.onContact(nowNanos + Backoff.CAP_NANOS);
    }

    /** Handles a stall so long that this member may have missed a burn. */
    void onLongStall(long nowNanos) {
        isolation.onLongStall(nowNanos);
        revalidation.start(nowNanos);
    }

    void advance(long nowNanos, EarliestDeadline next) {
        leaves.advance(nowNanos, next);
        if (!fuse.isBurnt()) {
            joinTracker.advance(nowNanos, next);
        }
        if (fuse.state() == FuseState.FORMING) {
            host.carryOut(fuseTable.form(groupEpoch()), nowNanos);
        }
        if (fuse.inDoubt()) {
            revalidate(nowNanos, next);
        }
        updateMonitors(nowNanos);
        isolation.discountOwnOutage(detection(), nowNanos);
        boolean cutOff = isolation.cutOff(detection(), nowNanos);

        // A peer that has dropped its stream to this member names a burnt epoch only in the reply to a probe.
        boolean unconfirmed = fuse.inDoubt() && revalidation.timedOut(nowNanos);
        // A member that has left is never isolated, so only its verdict can end a doubt that no peer answers.
        boolean sure = !self.leaving() && (!fuse.inDoubt() || (unconfirmed && members.hasOwnLeave()));
        monitors.forEach((subject, monitor) -> {
            if ((unconfirmed || members.everLeft())
                    && monitor.reachability() == SubjectMonitor.Reachability.UNRESPONSIVE) {
                monitor.check();
            }
            monitor.advance(nowNanos, next);
            if (sure
                    && (monitor.reachability() != SubjectMonitor.Reachability.REACHABLE
                            || verdicts.find(subject).isPresent())) {
                ownVotes.update(verdicts.of(subject), monitor, cutOff, nowNanos, next);
            }
        });
        judge(!sure || fuse.state() == FuseState.FORMING, cutOff, nowNanos, next);
        // Also during revalidation: if no peer answers, only the isolation verdict can notify this member.
        if (needsPeers()) {
            isolation.advance(detection(), nowNanos, next).ifPresent(verdict -> {
                verdicts.record(verdict, nowNanos);
                burn(verdict, nowNanos);
            });
        }
        if (!fuse.inDoubt()) {
            feed.advance(nowNanos, next);
        }
    }

    private void judge(boolean evaluatorSilent, boolean cutOff, long nowNanos, EarliestDeadline next) {
        ends.unjudged().forEach(verdicts::of);
        reported.advance(nowNanos, next);
        List<Verdict> fresh = verdicts.judge(
                new VerdictEvaluator.EvaluationContext(
                        evaluatorSilent, self.id(), self.failure(), reported.details(), monitors, cutOff, nowNanos),
                next);
        for (Verdict verdict : fresh) {
            burn(verdict, nowNanos);
        }
        for (MemberId subject : verdicts.drainRecovered()) {
            if (monitors.containsKey(subject)) {
                broadcast.spread(ownVotes.objection(subject), self.id(), nowNanos);
            }
        }
        if (detection().burnOnLinkFailure() && !fuse.isBurnt()) {
            verdicts.all().stream()
                    .filter(s -> !s.notices.blindObservers().isEmpty())
                    .findFirst()
                    .ifPresent(s -> burn(
                            new Verdict(
                                    s.subject,
                                    VerdictKind.LINK_DEGRADED,
                                    true,
                                    "some observers cannot reach it, and onLinkFailure is Burn"),
                            nowNanos));
        }
    }

    private void revalidate(long nowNanos, EarliestDeadline next) {
        if (revalidation.due(nowNanos, next)) {
            members.contacts()
                    .forEach(other -> host.advertise(other, true, fuse.doubt().nonce(), nowNanos));
        }
        List<MemberId> askable = members.contacts().stream()
                .filter(other -> !verdicts.isUnreachable(other) && !members.hasLeft(other))
                .toList();
        fuseTable.settle(groupEpoch(), askable, revalidation.timedOut(nowNanos));
    }

    /**
     * Updates the monitors to match the watch graph. Until another member has joined, silence does not count towards
     * isolation during the startup grace period.
     */
    private void updateMonitors(long nowNanos) {
        if (members.changes() == watchedChanges) {
            return;
        }
        watchedChanges = members.changes();
        if (!fuse.inDoubt() && members.others().stream().noneMatch(members::hasJoined)) {
            isolation.onContact(nowNanos + detection().startupGraceNanos());
        }
        Set<MemberId> subjects = self.leaving() ? Set.of() : members.subjects();
        if (!subjects.equals(monitors.keySet())) {
            isolation.onSubjectsChanged();
        }
        monitors.keySet().stream().filter(s -> !subjects.contains(s)).toList().forEach(subject -> {
            monitors.remove(subject);
            unwatched(subject, nowNanos);
        });
        subjects.forEach(
                subject -> monitors.computeIfAbsent(subject, s -> prober.newMonitor(s, fuse.roster(), nowNanos)));
    }

    /** Withdraws this member's vote against a subject that it no longer observes. */
    private void unwatched(MemberId subject, long nowNanos) {
        verdicts.find(subject).ifPresent(s -> ownVotes.withdraw(s, nowNanos));
    }

    private void finalProbe(long nowNanos) {
        monitors.keySet().forEach(subject -> prober.connectProbe(subject, self.nonce(), intervalNanos(), nowNanos));
    }
}
