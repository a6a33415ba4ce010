package dev.fusebox.load.agents;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.operator.AgentInfo;
import dev.fusebox.agent.operator.OperatorCommandListener;
import dev.fusebox.agent.operator.OperatorLink;
import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.IdleSummary;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * One agent: the real {@link OperatorLink} with a fake member that observes no peers and reports what its
 * {@link SwarmGroup} dictates. Confined to its event loop's thread.
 */
final class SwarmAgent implements AgentInfo, OperatorCommandListener {
    static final int OBSERVERS = 5;
    private static final int PEER_PORT = 7946;
    private static final int LEVEL_MILLI = 8_000;
    private static final int MAX_TOMBSTONES = 64;

    /** The interval at which a real agent repeats its probe results about the subject of a case. */
    private static final int PROBED_SECONDS = 5;

    private final MemberId id;
    private final AgentHello self;
    private final EventLoop loop;
    private final SwarmGroup group;
    private final OperatorLink link;
    private final Wire wire;
    private final Map<MemberId, VerdictKind> verdicts = new HashMap<>();
    private final Deque<GroupEpoch> tombstones = new ArrayDeque<>();
    private final List<Evidence> ownStatements = new ArrayList<>();
    private Optional<Roster> roster = Optional.empty();
    private FuseState fuse = FuseState.FORMING;
    private Optional<BurnCause> cause = Optional.empty();
    private List<CaseSubject> watched = List.of();
    private long probedSinceNanos;
    private long evidenceSequence;

    SwarmAgent(
            Member member,
            boolean tls,
            Wire wire,
            String operator,
            Function<String, ManagedChannel> connect,
            SwarmGroup group,
            RandomGenerator random) {
        this.id = new MemberId(member.uid());
        this.loop = group.loop();
        this.wire = wire;
        this.group = group;
        this.self = AgentHello.newBuilder()
                .setProtocolVersion(RosterCodec.PROTOCOL_VERSION)
                .setAgentVersion("swarm")
                .setMember(member.uid())
                .setNamespace(member.namespace())
                .setPodName(member.name())
                .setNode(member.node())
                .setPeerPort(PEER_PORT)
                .setPeerTls(tls)
                .setSession(GroupCodec.encode(new Session(1, random.nextLong())))
                .build();
        this.link = new OperatorLink(
                DelayScheduler.on(loop),
                operator,
                connect,
                this,
                this::take,
                this,
                System::nanoTime,
                new AgentCounters(),
                random);
    }

    MemberId id() {
        return id;
    }

    void start(long afterMilliseconds) {
        loop.schedule(link::start, afterMilliseconds, TimeUnit.MILLISECONDS);
        loop.scheduleAtFixedRate(
                this::probe, PROBED_SECONDS + afterMilliseconds / 1_000, PROBED_SECONDS, TimeUnit.SECONDS);
    }

    /** The roster in force; empty before the first. */
    Optional<Roster> roster() {
        return roster;
    }

    boolean isIn(GroupEpoch groupEpoch) {
        return fuse != FuseState.BURNT
                && roster.filter(r -> r.groupEpoch().equals(groupEpoch)).isPresent();
    }

    boolean intact() {
        return fuse == FuseState.INTACT;
    }

    /** Reports that another member was heard for the first time in this epoch. */
    void joined(MemberId other) {
        roster.ifPresent(r -> tell(new Notice.MemberJoined(r.groupEpoch(), other)));
    }

    /** Learns of another member's planned leave. */
    void left(MemberId other) {
        roster.ifPresent(r -> tell(new Notice.MemberLeft(r.groupEpoch(), other)));
    }

    Wire wire() {
        return wire;
    }

    /** Falls silent. Like an agent that restarts, it keeps only the tombstone of its epoch. */
    void lose() {
        wire.cut();
        roster.ifPresent(r -> bury(r.groupEpoch()));
        roster = Optional.empty();
        ownStatements.clear();
        watched = List.of();
    }

    private void bury(GroupEpoch epoch) {
        fuse = FuseState.BURNT;
        tombstones.addLast(epoch);
        if (tombstones.size() > MAX_TOMBSTONES) {
            tombstones.removeFirst();
        }
    }

    /** Reports that all members were heard. */
    void becomeIntact() {
        if (fuse == FuseState.FORMING) {
            fuse = FuseState.INTACT;
            roster.ifPresent(r -> tell(new Notice.FuseIntact(r.groupEpoch(), r.revision())));
        }
    }

    /** Votes against the subject as one of its observers, and says that it is suspected. */
    void suspect(MemberId subject) {
        roster.filter(r -> fuse == FuseState.INTACT).ifPresent(r -> {
            Evidence vote =
                    new Evidence(r.groupEpoch(), id, subject, ++evidenceSequence, 0, new Evidence.Vote(LEVEL_MILLI, 1));
            ownStatements.add(vote);
            link.report(vote);
            tell(new Notice.MemberSuspected(r.groupEpoch(), subject, observers(r), observers(r), LEVEL_MILLI));
        });
    }

    /** Reaches a verdict about each subject; the first one burns the fuse. */
    void burn(List<MemberId> subjects, MemberId origin, long detectionNanos) {
        roster.filter(r -> fuse == FuseState.INTACT).ifPresent(r -> {
            for (MemberId subject : subjects) {
                VerdictKind kind = subject.equals(id) ? VerdictKind.ISOLATED : VerdictKind.UNREACHABLE;
                Verdict verdict = new Verdict(subject, kind, false, "as the swarm was told to");
                verdicts.put(subject, kind);
                tell(new Notice.MemberFailed(
                        r.groupEpoch(), verdict, observers(r), observers(r), LEVEL_MILLI, Optional.empty()));
                if (fuse == FuseState.INTACT) {
                    BurnCause why = new BurnCause(
                            BurnCause.Kind.VERDICT,
                            Optional.of(kind),
                            List.of(subject),
                            origin,
                            verdict.detail(),
                            false,
                            Trigger.NONE);
                    cause = Optional.of(why);
                    bury(r.groupEpoch());
                    tell(new Notice.FuseBurnt(r.groupEpoch(), why, detectionNanos));
                }
            }
            tell(new Notice.MembersReported(r.groupEpoch(), subjects));
        });
    }

    private MemberView view(RosterMember member, Roster in) {
        Optional<VerdictKind> verdict = Optional.ofNullable(verdicts.get(member.id()));
        boolean heard = fuse != FuseState.FORMING || group.heard(member.id(), in.groupEpoch());
        MemberState alive = heard ? MemberState.HEALTHY : MemberState.FORMING;
        return new MemberView(
                member,
                verdict.isPresent() ? MemberState.FAILED : alive,
                verdict,
                0,
                0,
                observers(in),
                false,
                List.of());
    }

    @Override
    public AgentHello self() {
        return self;
    }

    @Override
    public List<GroupView> views() {
        return roster
                .map(r -> new GroupView(
                        r.groupEpoch(),
                        r.revision(),
                        fuse,
                        cause,
                        r.members().stream().map(m -> view(m, r)).toList(),
                        Progress.UNKNOWN,
                        r.ringSeed()))
                .stream()
                .toList();
    }

    @Override
    public List<Roster> rosters() {
        return roster.stream().toList();
    }

    @Override
    public boolean cannotConnect(MemberId member) {
        return false;
    }

    @Override
    public List<GroupEpoch> tombstones() {
        return List.copyOf(tombstones);
    }

    @Override
    public List<Evidence> ownStatements() {
        return List.copyOf(ownStatements);
    }

    @Override
    public ApplicationState application() {
        return ApplicationState.APPLICATION_HEALTHY;
    }

    @Override
    public IdleSummary idle() {
        return IdleSummary.newBuilder().setApplication(application()).build();
    }

    @Override
    public void rules(PodRules rules) {
        // A simulated agent restarts nothing.
    }

    @Override
    public void removed(String name) {
        roster.filter(r -> intact()).ifPresent(r -> group.takenAway(r.groupEpoch()));
        roster = Optional.empty();
    }

    @Override
    public void order(RestartOrder order) {
        group.ordered();
    }

    @Override
    public void watch(List<CaseSubject> subjects) {
        watched = subjects;
        probedSinceNanos = System.nanoTime();
        probe();
    }

    private void probe() {
        long forMilliseconds = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - probedSinceNanos);
        watched.forEach(subject -> link.probed(CaseReport.newBuilder()
                .setSubject(subject.member().value())
                .setReachable(group.isReachable(subject.member()))
                .setForMilliseconds(forMilliseconds)
                .build()));
    }

    private void take(Input input) {
        switch (input) {
            case Input.RosterReceived received -> take(received.roster());
            case Input.GroupRemoved removed -> removed(removed.group());
            default -> {
                // A simulated agent has no detector that could use facts.
            }
        }
    }

    private void take(Roster newer) {
        if (roster.filter(r -> !newer.isNewerThan(r)).isPresent() || tombstones.contains(newer.groupEpoch())) {
            return;
        }
        boolean begins =
                roster.filter(r -> r.groupEpoch().equals(newer.groupEpoch())).isEmpty();
        if (begins && intact()) {
            roster.ifPresent(old -> group.takenAway(old.groupEpoch()));
        }
        roster = Optional.of(newer);
        if (begins) {
            fuse = FuseState.FORMING;
            cause = Optional.empty();
            ownStatements.clear();
            verdicts.clear();
        }
        tell(new Notice.RosterAcknowledged(newer.groupEpoch(), newer.revision()));
        group.acknowledged(this, newer, begins);
    }

    private void tell(Notice notice) {
        link.onNotice(notice, System.nanoTime());
    }

    private static int observers(Roster roster) {
        return Math.min(OBSERVERS, roster.size() - 1);
    }
}
