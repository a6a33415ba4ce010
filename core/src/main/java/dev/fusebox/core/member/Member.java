package dev.fusebox.core.member;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.group.GroupProtocol;
import dev.fusebox.core.member.group.GroupRegistry;
import dev.fusebox.core.member.group.HangProtocols;
import dev.fusebox.core.member.peer.HeartbeatSender;
import dev.fusebox.core.member.peer.IndirectProbes;
import dev.fusebox.core.member.peer.Peer;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.LoopClock;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One member as a state machine: an input and the time it happened go in, effects come out, in order. It has no
 * threads, no I/O, no clock and no randomness of its own. Not thread-safe: one thread, or one simulated entity, calls
 * it.
 *
 * <p>The caller passes each pending input to {@link #receive}, then calls {@link #advance}, and calls it again when
 * {@link #nextDeadlineNanos()} is reached. {@link #handle} does both for a single input. Times never run backwards.
 *
 * <p>Code that runs for every heartbeat uses loops: the agent's JVM has no optimizing compiler to make streams cheap.
 */
public final class Member {
    /** Minimum delay of a timer wake-up. Wake-ups cost more than messages. */
    private static final long MIN_PAUSE_NANOS = Nanos.ofMillis(1);

    /**
     * After a stall this long the member may have missed a burn, because peers drop a stream that is silent for two
     * seconds. After a shorter stall the messages are still in the socket and are read first.
     */
    private static final long STALL_NANOS = Nanos.ofMillis(1_000);

    private final EffectCollector out = new EffectCollector();

    private final LoopClock clock;
    private final OwnState self;
    private final FuseTable fuseTable;
    private final PeerConnections peers;
    private final IndirectProbes indirectProbes;
    private final HeartbeatSender heartbeats;
    private final GroupRegistry groups;
    private final HangProtocols hangs;
    private final MessageReceiver receiver;
    private final PersistedState kept;

    /** The next deadline, in loop time. */
    private long dueLoopNanos;

    /**
     * Creates a member.
     *
     * @param identity the member's identity
     * @param kept the state persisted by an earlier session
     * @param random the source of randomness for everything except the identity's nonces
     * @param nowNanos monotonic time of the start
     */
    public Member(MemberAuthenticator identity, PersistedState kept, RandomGenerator random, long nowNanos) {
        Session session = new Session(kept.bootCounter() + 1, random.nextLong());
        this.kept = kept;
        this.dueLoopNanos = nowNanos;
        this.clock = new LoopClock(nowNanos);
        this.self = new OwnState(identity, session, kept.incarnation(), random);
        this.fuseTable = new FuseTable(self.id());
        this.peers = new PeerConnections(self, out);
        this.indirectProbes = new IndirectProbes(peers);
        this.heartbeats = new HeartbeatSender(self, peers, fuseTable, out);
        this.groups = new GroupRegistry(self, peers, heartbeats, fuseTable, out);
        this.hangs = new HangProtocols(self.id(), groups, peers, clock, out);
        this.receiver = new MessageReceiver(self, peers, groups, hangs, fuseTable, indirectProbes, out);
    }

    /** Returns the effects of starting. Call once, before any input. */
    public List<Effect> start() {
        groups.restore(kept, clock.nowNanos());
        advance();
        return out.drain();
    }

    /**
     * Processes one input and all deadlines: {@link #receive}, then {@link #advance}.
     *
     * @param atNanos monotonic time of this process
     * @return the effects, in order
     */
    public List<Effect> handle(Input input, long atNanos) {
        List<Effect> effects = new ArrayList<>(receive(input, atNanos));
        effects.addAll(advance(atNanos));
        return effects;
    }

    /**
     * Processes one input without checking deadlines. Pass all pending inputs before calling {@link #advance}, so that
     * no peer times out while its message waits to be read.
     *
     * @param atNanos monotonic time of this process
     * @return the effects, in order
     */
    public List<Effect> receive(Input input, long atNanos) {
        wake(atNanos);
        dispatch(input, clock.nowNanos(), atNanos);
        // The deadline stands until it is checked, so a stall between two inputs is a stall too.
        clock.expect(Math.max(dueLoopNanos, clock.nowNanos()));
        return out.drain();
    }

    /**
     * Processes all deadlines. Must be called promptly after the last pending input.
     *
     * @param atNanos monotonic time of this process
     * @return the effects, in order
     */
    public List<Effect> advance(long atNanos) {
        wake(atNanos);
        advance();
        return out.drain();
    }

    /** Returns when {@link #advance} is due, in monotonic nanoseconds. Changes with every input. */
    public long nextDeadlineNanos() {
        return clock.onClock(dueLoopNanos);
    }

    /**
     * Returns whether the agent can exit: all connected peers have acknowledged all reliable messages, and no group
     * needs this member to relay leaves, or to say in a roll call that it is gone.
     */
    public boolean settled() {
        return peers.all().stream().allMatch(Peer::settled)
                && groups.all().stream()
                        .noneMatch(g -> g.leaves().isRelaying() || g.rollCall().awaitsEchoOfEnd());
    }

    /** Returns the agent's current session. */
    public Session session() {
        return self.session();
    }

    /** Returns whether the application has failed and not recovered. */
    public boolean hasFailed() {
        return self.failure().isPresent();
    }

    /** Returns whether this member has left or failed, so that its peers need no further word from it. */
    public boolean hasLeftOrFailed() {
        return self.leaving() || hasFailed();
    }

    /** Returns how starved of CPU this process is, from 0 (healthy) to 8. */
    public int localHealth() {
        return clock.lagScore();
    }

    /** Returns snapshots of this member's groups, sorted by name. */
    public List<GroupView> views(long atNanos) {
        return groups.all().stream().map(g -> view(g, atNanos)).toList();
    }

    /** Returns what this member sees of its groups at first hand. Changes no state. */
    public List<ObserverView> observerViews(long atNanos) {
        return groups.all().stream()
                .map(g -> new ObserverView(
                        g.fuse().roster(),
                        g.fuse().state(),
                        g.subjects(clock.at(atNanos)),
                        hangs.progress(g, atNanos),
                        hangs.ownActivity(g, atNanos)))
                .toList();
    }

    /** Returns the rosters of this member's groups. */
    public List<Roster> rosters() {
        return groups.all().stream().map(g -> g.fuse().roster()).toList();
    }

    /** Returns how sure this member is of the current epoch of each of its groups. */
    public List<EpochStatus> epochs(long atNanos) {
        return groups.all().stream()
                .map(g -> new EpochStatus(
                        g.fuse().roster(), g.fuse().state(), g.fuse().inDoubt(), g.silenceNanos(clock.at(atNanos))))
                .toList();
    }

    /** Returns the monotonic time of the last contact that witnesses have confirmed, or {@link Long#MIN_VALUE}. */
    public long contactNanos(GroupEpoch epoch) {
        return groups.find(epoch).map(g -> g.witnesses().contactNanos()).orElse(Long.MIN_VALUE);
    }

    /** Returns what the members of that epoch have answered since its burn. */
    public RollCallResult rollCall(GroupEpoch epoch) {
        return groups.find(epoch).map(g -> g.rollCall().result()).orElse(RollCallResult.NONE);
    }

    /** Returns whether this member has not left that epoch before its burn; empty if this session cannot know. */
    public Optional<Boolean> tookPart(GroupEpoch epoch) {
        return groups.find(epoch).flatMap(g -> g.witnesses().tookPart());
    }

    /** Returns this member's last answers as a witness, for the members that it answers no more. */
    public List<LastAnswer> lastAnswers() {
        List<LastAnswer> answers = new ArrayList<>();
        groups.all().forEach(g -> answers.addAll(g.witnesses().lastAnswers()));
        return answers;
    }

    /** Returns a snapshot of one group. */
    public Optional<GroupView> view(String group, long atNanos) {
        return groups.find(group).map(g -> view(g, atNanos));
    }

    private GroupView view(GroupProtocol group, long atNanos) {
        return group.view(clock.at(atNanos)).with(hangs.progress(group, atNanos));
    }

    /** Returns the progress of the epochs about which this member informs the operator. */
    public Map<GroupEpoch, Progress> progressForOperator(long atNanos) {
        return hangs.forOperator(atNanos);
    }

    /** Returns whether this member's attempts to connect to the other member keep failing. */
    public boolean cannotConnect(MemberId other) {
        return peers.find(other).filter(Peer::cannotConnect).isPresent();
    }

    /** Returns this member's active votes, and its vouches for subjects that other observers vote against. */
    public List<Evidence> ownStatements(long atNanos) {
        return groups.all().stream().flatMap(g -> g.ownStatements().stream()).toList();
    }

    private void wake(long atNanos) {
        long stallNanos = clock.wake(atNanos);
        if (stallNanos > 0) {
            groups.all().forEach(g -> g.onStall(stallNanos, clock.nowNanos()));
        }
        if (stallNanos >= STALL_NANOS) {
            out.count(MetricCounter.OWN_STALLS);
            groups.onLongStall(clock.nowNanos());
        }
    }

    private void dispatch(Input input, long nowNanos, long atNanos) {
        switch (input) {
            case Input.TimerFired fired -> {}
            case Input.Received received -> receiver.received(received.from(), received.message(), nowNanos, atNanos);
            case Input.Malformed malformed -> out.count(MetricCounter.DROPPED_MALFORMED);
            case Input.StreamOpened opened -> peers.opened(opened.peer(), nowNanos);
            case Input.StreamClosed closed -> receiver.closed(closed.peer(), nowNanos);
            case Input.FreshProbeReceived probe -> receiver.freshProbe(probe.callToken(), probe.query(), nowNanos);
            case Input.FreshProbeAnswered answer -> receiver.answered(answer.subject(), answer.reply(), nowNanos);
            case Input.FreshProbeRefused refusal -> receiver.refused(refusal.subject(), refusal.nonce());
            case Input.FreshProbeAccepted accepted -> receiver.accepted(accepted.subject(), accepted.nonce(), nowNanos);
            case Input.FreshProbeNotSent unsent -> receiver.notSent(unsent.subject(), unsent.nonce());
            case Input.RosterReceived received ->
                groups.rosterReceived(received.roster(), received.needsAllRanks(), nowNanos);
            case Input.GroupRemoved removed -> groups.removed(removed.group(), removed.reason(), nowNanos);
            case Input.EpochEnded ended -> epochEnded(ended, nowNanos);
            case Input.FactReported fact -> factReported(fact, nowNanos);
            case Input.ApplicationSampled sampled -> hangs.onSample(sampled.sample());
            case Input.OperatorReached operator -> hangs.onOperatorReached(operator.reached());
            case Input.HangDiagnosed diagnosed -> hangs.onDiagnosis(diagnosed.diagnosis());
            case Input.ContactWanted wanted ->
                groups.find(wanted.groupEpoch()).ifPresent(g -> g.witnesses().ask(wanted.heldMilliseconds(), atNanos));
            case Input.RollCalled called ->
                groups.find(called.groupEpoch()).ifPresent(g -> g.rollCall().call(called.own(), atNanos));
            case Input.OperatorMayHear _ ->
                groups.all().forEach(g -> g.rollCall().stopAnswering());
            case Input.Signalled signal -> signalled(signal, nowNanos);
            case Input.ApplicationEnded ended -> {
                self.applicationEnded();
                groups.all().forEach(g -> g.ends().judge(nowNanos));
            }
            case Input.ApplicationFailing failing ->
                self.failUnlessLeaving(failing.reason(), nowNanos + OwnState.CHECK_GRACE_NANOS);
            case Input.ApplicationHealthy well -> self.applicationIsBack();
            case Input.ApplicationLeaving leaving -> {
                if (self.applicationLeaves()) {
                    groups.leave(leaving.reason(), nowNanos);
                }
            }
            case Input.ApplicationReturned returned -> {
                if (self.applicationReturns()) {
                    groups.endLeave(nowNanos);
                }
            }
            case Input.Leaving leaving -> leave(leaving.reason(), nowNanos);
            case Input.Restarting restarting -> groups.leaveBurnt(restarting.reason(), nowNanos);
            case Input.Terminating terminating
            when self.applicationLeft() -> leave("terminated after a leave", nowNanos);
            case Input.Terminating terminating ->
                self.failUnlessLeaving(
                        "its agent was terminated without a leave", nowNanos + OwnState.TERMINATION_GRACE_NANOS);
        }
    }

    private void advance() {

        long nowNanos = clock.nowNanos();
        EarliestDeadline next = new EarliestDeadline();
        self.advance(nowNanos, next);
        indirectProbes.advance(nowNanos, next);
        groups.advance(nowNanos, next);
        peers.advance(nowNanos, next);
        heartbeats.advance(clock.lagScore(), nowNanos, next);
        dueLoopNanos = Math.max(next.nanos(), nowNanos + MIN_PAUSE_NANOS);
        clock.expect(dueLoopNanos);
    }

    private void signalled(Input.Signalled signal, long nowNanos) {
        BurnCause cause = BurnCause.signal(signal.trigger(), List.of(self.id()), self.id(), signal.reason());
        groups.find(signal.group()).ifPresent(g -> groups.burn(g.groupEpoch(), cause, nowNanos));
    }

    private void epochEnded(Input.EpochEnded ended, long nowNanos) {
        groups.find(ended.group())
                .filter(g -> g.groupEpoch().epoch() <= ended.epoch())
                .ifPresent(g -> {
                    BurnCause.Kind kind = g.fuse().state() == FuseState.FORMING
                            ? BurnCause.Kind.NOT_FORMED
                            : BurnCause.Kind.TOMBSTONE;
                    groups.burn(g.groupEpoch(), BurnCause.of(kind, List.of(), self.id(), ended.reason()), nowNanos);
                });
    }

    private void leave(String reason, long nowNanos) {
        if (!self.leaving()) {
            self.leave();
            groups.leave(reason, nowNanos);
        }
    }

    private void factReported(Input.FactReported fact, long nowNanos) {
        groups.find(fact.groupEpoch())
                .ifPresentOrElse(
                        g -> g.ends().reported(fact, nowNanos), () -> out.count(MetricCounter.DROPPED_WRONG_EPOCH));
        if (fact.subject().equals(self.id())) {
            // The end of the own pod holds in every epoch.
            switch (fact.fact()) {
                case POD_LEFT, POD_DEPARTED -> leave(fact.detail(), nowNanos);
                case POD_FAILED -> self.podEnded(RemovalReason.POD_ENDING);
                case POD_GONE -> self.podEnded(RemovalReason.POD_DELETED);
                case CONTAINER_RESTARTED, NODE_GONE -> {}
            }
        }
    }
}
