package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.pod.CaseSubject;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.wire.GroupCodec;
import dev.fusebox.agent.wire.RosterCodec;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.IdleSummary;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.RestartOrder;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterDiff;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.InsecureChannelCredentials;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class OperatorLinkTest {
    private static final GroupEpoch G = new GroupEpoch("team/g", 2);
    private static final MemberId PEER = new MemberId("peer");

    private final LoopThread loop = new LoopThread();
    private final AgentCounters counts = new AgentCounters();
    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final TestPod pod = new TestPod();
    private final List<String> groups = new CopyOnWriteArrayList<>(List.of("team/g"));
    private final TestOperator operator = new TestOperator(0);
    private volatile GroupView view = new GroupView(G, 3, FuseState.INTACT, Optional.empty(), List.of());

    OperatorLinkTest() throws Exception {}

    @AfterEach
    void close() throws Exception {
        operator.close();
        loop.close();
    }

    /** An agent with one intact group and one tombstone. */
    private final class TestAttachment implements AgentInfo {
        @Override
        public AgentHello self() {
            return AgentHello.newBuilder().setMember("self").build();
        }

        @Override
        public List<GroupView> views() {
            return List.of(view);
        }

        @Override
        public List<dev.fusebox.core.roster.Roster> rosters() {
            return groups.stream()
                    .map(name -> AgentLimitsTest.group(name, 8, name))
                    .toList();
        }

        @Override
        public boolean cannotConnect(MemberId member) {
            return member.equals(PEER);
        }

        @Override
        public List<GroupEpoch> tombstones() {
            return List.of(new GroupEpoch("team/g", 1));
        }

        @Override
        public List<Evidence> ownStatements() {
            return List.of(statement(new Evidence.Vote(1, 9_000, 3)), statement(new Evidence.LossVote(1)));
        }

        @Override
        public ApplicationState application() {
            return ApplicationState.APPLICATION_HEALTHY;
        }

        @Override
        public IdleSummary idle() {
            return IdleSummary.getDefaultInstance();
        }
    }

    private OperatorLink attach(String address) throws Exception {
        OperatorLink link = new OperatorLink(
                DelayScheduler.on(loop.eventLoop()),
                address,
                new OperatorChannels(loop.eventLoop(), InsecureChannelCredentials::create)::open,
                new TestAttachment(),
                inputs::add,
                pod,
                System::nanoTime,
                counts,
                new SplittableRandom(1));
        loop.run(link::start);
        return link;
    }

    private Input nextInput() throws InterruptedException {
        Input next = inputs.poll(30, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no input in 30 s");
        }
        return next;
    }

    @Test
    void helloToTheOperatorCarriesTheAgentsIdApplicationStateAndEpochs() throws Exception {
        attach(operator.address());
        AgentHello hello = operator.next().getHello();

        assertThat(hello.getMember()).isEqualTo("self");
        assertThat(hello.getApplication()).isEqualTo(ApplicationState.APPLICATION_HEALTHY);
        assertThat(hello.getGroupsList())
                .extracting(r -> r.getGroupEpoch().getEpoch() + " " + r.getFuse())
                .containsExactly("2 INTACT", "1 BURNT");
    }

    /** The first leader may have been unable to save this to the API server. */
    @Test
    void helloAfterAReconnectRepeatsTheCauseOfThePreviousEpochsBurn() throws Exception {
        GroupEpoch ended = new GroupEpoch("team/g", 1);
        BurnCause cause = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(PEER), PEER, "asked for");
        GroupView intact = view;
        view = new GroupView(ended, 3, FuseState.BURNT, Optional.of(cause), List.of());
        attach(operator.address());
        GroupReport first = operator.next().getHello().getGroups(0);
        view = intact;
        operator.awaitAttached().onCompleted();

        assertThat(nextOf(AgentMessage.BodyCase.HELLO).getHello().getGroupsList())
                .filteredOn(r -> r.getGroupEpoch().getEpoch() == 1)
                .singleElement()
                .satisfies(r -> assertThat(r.getCause()).isEqualTo(first.getCause()));
        assertThat(first.getCause().getDetail()).isEqualTo("asked for");
    }

    private static Evidence statement(Evidence.Statement what) {
        return new Evidence(G, new MemberId("self"), PEER, 4, 1, what);
    }

    /** A new leader has no other evidence. */
    @Test
    void agentResendsItsStandingVotesOnEachNewOperatorStream() throws Exception {
        attach(operator.address());
        for (int stream = 0; stream < 2; stream++) {
            dev.fusebox.proto.v1.Evidence first =
                    nextOf(AgentMessage.BodyCase.EVIDENCE).getEvidence();
            assertThat(first.getSubject()).isEqualTo("peer");
            assertThat(first.hasVote()).isTrue();
            assertThat(nextOf(AgentMessage.BodyCase.EVIDENCE).getEvidence().hasLossVote())
                    .isTrue();
            operator.awaitAttached().onCompleted();
        }
    }

    @Test
    void memberAndFuseTransitionsAreReportedToTheOperator() throws Exception {
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberSuspected(G, PEER, 1, 4, 9_000), 0));
        loop.run(() -> link.onNotice(new Notice.FuseIntact(G, 3), 0));

        MemberReport member = nextOf(AgentMessage.BodyCase.MEMBER).getMember();
        assertThat(member.getSubject()).isEqualTo("peer");
        assertThat(member.getState()).isEqualTo(MemberReport.State.SUSPECTED);
        GroupReport group = nextOf(AgentMessage.BodyCase.GROUP).getGroup();
        assertThat(group.getRevision()).isEqualTo(3);
    }

    @Test
    void listOfLeavesGivesOneInputForEachAndTheOwnLeaveIsConfirmed() throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getLeaveLists()).isTrue();
        ReportedFact.Builder fact = ReportedFact.newBuilder()
                .setKind(ReportedFact.Kind.POD_LEFT)
                .setMember("peer")
                .addOtherMembers("self");
        fact.getGroupEpochBuilder().setGroup(G.group()).setEpoch(G.epoch());
        operator.awaitAttached()
                .onNext(OperatorMessage.newBuilder().setFact(fact).build());

        assertThat(List.of(nextInput(), nextInput()))
                .containsExactly(
                        new Input.FactReported(G, PEER, Input.FactReported.Fact.POD_LEFT, ""),
                        new Input.FactReported(G, new MemberId("self"), Input.FactReported.Fact.POD_LEFT, ""));
        // A periodic summary may have been sent before the fact arrived.
        AgentMessage first = nextOf(AgentMessage.BodyCase.IDLE);
        AgentMessage confirmation = first.getIdle().getLeaving() ? first : nextOf(AgentMessage.BodyCase.IDLE);
        assertThat(confirmation.getIdle().getLeaving()).isTrue();
    }

    private AgentMessage nextOf(AgentMessage.BodyCase wanted) throws InterruptedException {
        AgentMessage next = operator.next();
        while (next.getBodyCase() != wanted) {
            next = operator.next();
        }
        return next;
    }

    @Test
    void agentDeliversValidOperatorMessagesAndCountsMalformedOnes() throws Exception {
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.getDefaultInstance());
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(Roster.getDefaultInstance())
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setGroupRemoved(GroupRemoved.newBuilder().setGroup("team/g"))
                .build());

        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(counts.of(DropReason.OPERATOR_MALFORMED)).isEqualTo(2);
    }

    @Test
    void missingMemberReportSaysWhetherTheAgentCannotConnectToIt() throws Exception {
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberMissing(G, PEER), 0));
        loop.run(() -> link.onNotice(new Notice.MemberMissing(G, new MemberId("late")), 0));

        MemberReport unconnected = nextOf(AgentMessage.BodyCase.MEMBER).getMember();
        assertThat(unconnected.getState()).isEqualTo(MemberReport.State.MISSING);
        assertThat(unconnected.getUnconnected()).isTrue();
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getUnconnected())
                .isFalse();
    }

    @Test
    void agentReceivesARosterOfAThousandMembersWithTheLongestNames() throws Exception {
        Roster.Builder roster = Roster.newBuilder()
                .setGroupEpoch(GroupCodec.encode(G))
                .setRevision(1)
                .setFate(Fate.NOTIFY);
        for (int i = 0; i < 1_000; i++) {
            roster.addMembers(RosterMember.newBuilder()
                    .setId("%036d".formatted(i))
                    .setName("p".repeat(253))
                    .setAddress("[2001:0db8:0000:0000:0000:0000:0000:0001]:65535")
                    .setNode("n".repeat(253))
                    .setZone("z".repeat(63))
                    .setJoinedRevision(1));
        }
        attach(operator.address());
        operator.awaitAttached()
                .onNext(OperatorMessage.newBuilder().setRoster(roster).build());

        assertThat(nextInput()).isInstanceOfSatisfying(Input.RosterReceived.class, received -> assertThat(
                        received.roster().size())
                .isEqualTo(1_000));
    }

    @Test
    void agentAtItsGroupLimitRefusesANewGroupButAcceptsKnownOnes() throws Exception {
        groups.clear();
        for (int i = 0; i < FuseTable.MAX_ADVERTISED; i++) {
            groups.add("team/g" + i);
        }
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        for (String group : List.of("team/one-more", "team/g7")) {
            down.onNext(OperatorMessage.newBuilder()
                    .setRoster(Roster.newBuilder()
                            .setGroupEpoch(GroupCodec.encode(new GroupEpoch(group, 1)))
                            .setRevision(1)
                            .setFate(Fate.NOTIFY))
                    .build());
        }

        assertThat(nextInput()).isInstanceOfSatisfying(Input.RosterReceived.class, received -> assertThat(
                        received.roster().groupEpoch().group())
                .isEqualTo("team/g7"));
    }

    @Test
    void operatorCommandsReachThePodInOrderWithRestartRulesBeforeTheirRoster() throws Exception {
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(Roster.newBuilder()
                        .setGroupEpoch(GroupCodec.encode(G))
                        .setRevision(1)
                        .setFate(Fate.RESTART_CONTAINERS))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setRestart(RestartOrder.newBuilder().setId("17-1").setMember("self"))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setCases(CaseWatch.newBuilder()
                        .addSubjects(CaseWatch.Subject.newBuilder().setMember("peer")))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setGroupRemoved(GroupRemoved.newBuilder().setGroup("team/g"))
                .build());

        assertThat(nextInput()).isInstanceOf(Input.RosterReceived.class);
        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(pod.received())
                .containsExactly("rules team/g#2 after 0 inputs", "order 17-1", "watch peer", "removed team/g");
    }

    /** Records the commands that it receives. */
    private final class TestPod implements OperatorCommandListener {
        private final List<String> received = new CopyOnWriteArrayList<>();

        List<String> received() throws Exception {
            loop.run(() -> {});
            return received;
        }

        @Override
        public void rules(PodRules rules) {
            received.add("rules " + rules.groupEpoch().group() + "#"
                    + rules.groupEpoch().epoch() + " after " + inputs.size() + " inputs");
        }

        @Override
        public void removed(String group) {
            received.add("removed " + group);
        }

        @Override
        public void order(dev.fusebox.agent.pod.RestartOrder order) {
            received.add("order " + order.id());
        }

        @Override
        public void watch(List<CaseSubject> subjects) {
            subjects.forEach(s -> received.add("watch " + s.member()));
        }
    }

    @Test
    void agentRefusedByAFollowerConnectsToTheLeaderThatItNames() throws Exception {
        try (TestOperator leader = new TestOperator(0)) {
            attach(operator.address());
            operator.awaitAttached()
                    .onNext(OperatorMessage.newBuilder()
                            .setRefusal(Refusal.newBuilder()
                                    .setReason("not the leader")
                                    .setLeaderAddress(leader.address()))
                            .build());

            assertThat(leader.next().hasHello()).isTrue();
        }
    }

    @Test
    void agentLogsARepeatedRefusalByTheOperatorOnlyOnce() throws Exception {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(OperatorLink.class.getName());
        logger.setFilter(line -> lines.add(line.getMessage()));
        try {
            attach(operator.address());
            for (String reason : List.of("overloaded", "overloaded", "quarantined")) {
                operator.awaitAttached()
                        .onNext(OperatorMessage.newBuilder()
                                .setRefusal(Refusal.newBuilder().setReason(reason))
                                .build());
            }
            operator.awaitAttached();
        } finally {
            logger.setFilter(null);
        }

        assertThat(lines)
                .filteredOn(line -> line.startsWith("the operator refuses this agent"))
                .satisfiesExactly(line -> assertThat(line).contains("(overloaded)"), line -> assertThat(line)
                        .contains("(quarantined)"));
        assertThat(lines).doesNotContain("attached to the operator");
    }

    @Test
    void agentReconnectsWhenTheOperatorEndsTheStream() throws Exception {
        attach(operator.address());
        operator.next();
        operator.awaitAttached().onCompleted();

        assertThat(nextOf(AgentMessage.BodyCase.HELLO).getHello().getMember()).isEqualTo("self");
    }

    @Test
    void agentThatStartsBeforeTheOperatorConnectsOnceItListens() throws Exception {
        int port = operator.port();
        operator.close();
        attach("127.0.0.1:" + port);
        try (TestOperator late = new TestOperator(port)) {
            assertThat(late.next().hasHello()).isTrue();
        }
    }

    @Test
    void healthyMemberIsReportedToTheOperatorOnlyToWithdrawASuspicion() throws Exception {
        view = MemberReportFilterTest.healthyGroup(G, 8);
        OperatorLink link = attach(operator.address());
        operator.next();
        loop.run(() -> link.onNotice(new Notice.MemberJoined(G, PEER), 0));
        loop.run(() -> link.onNotice(new Notice.MemberSuspected(G, PEER, 1, 4, 9_000), 0));
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getState()).isEqualTo(MemberReport.State.SUSPECTED);

        loop.run(() -> link.onNotice(new Notice.MemberRefuted(G, PEER), 0));
        assertThat(nextOf(AgentMessage.BodyCase.MEMBER).getMember().getState()).isEqualTo(MemberReport.State.HEALTHY);
    }

    private static Roster.Builder roster(long revision, String... members) {
        Roster.Builder roster =
                Roster.newBuilder().setGroupEpoch(GroupCodec.encode(G)).setFate(Fate.NOTIFY);
        List.of(members).forEach(id -> roster.addMembersBuilder().setId(id).setJoinedRevision(revision));
        return roster.setRevision(revision);
    }

    @ParameterizedTest(name = "then epoch {0}, revision {1}, size {2}")
    @CsvSource({"1, 2, 3", "2, 1, 3", "2, 2, 4"})
    void agentAppliesARosterDiffAndReconnectsIfADiffDoesNotMatch(long epoch, long revision, int size) throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getRosterDiffs()).isTrue();
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(
                OperatorMessage.newBuilder().setRoster(roster(1, "b", "c", "d")).build());
        nextInput();
        RosterDiff.Builder diff =
                RosterDiff.newBuilder().setChanged(roster(2, "a", "d")).addRemoved("c");
        diff.setBaseEpoch(2).setBaseRevision(1).setSize(3);
        down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());

        assertThat(((Input.RosterReceived) nextInput()).roster().members())
                .map(member -> member.id().value() + member.joinedRevision())
                .containsExactly("a2", "b1", "d2");
        assertThat(pod.received()).as("the rules of both rosters").hasSize(2);

        diff.setBaseEpoch(epoch).setBaseRevision(revision).setSize(size);
        down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());
        nextOf(AgentMessage.BodyCase.HELLO);
        assertThat(inputs).isEmpty();
    }

    @Test
    void agentTakesTheRingSeedFromEachRosterAndDiff() throws Exception {
        attach(operator.address());
        assertThat(operator.next().getHello().getRingSeeds()).isTrue();
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(roster(1, "b", "c").setRingSeed(5))
                .build());
        assertThat(((Input.RosterReceived) nextInput()).roster().ringSeed()).isEqualTo(5);

        for (int revision = 2; revision <= 3; revision++) {
            long seed = revision == 2 ? 5 : 0;
            RosterDiff.Builder diff =
                    RosterDiff.newBuilder().setChanged(roster(revision).setRingSeed(seed));
            diff.setBaseEpoch(2).setBaseRevision(revision - 1).setSize(2);
            down.onNext(OperatorMessage.newBuilder().setRosterDiff(diff).build());
            assertThat(((Input.RosterReceived) nextInput()).roster().ringSeed()).isEqualTo(seed);
        }
    }

    @Test
    void agentLeavesAGroupThatOutgrowsItsLimitsAndReportsItRefusedUntilItFits() throws Exception {
        IntStream.range(1, AgentLimits.MAX_GROUPS).forEach(i -> groups.add("team/g" + i));
        attach(operator.address());
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(RosterCodec.encode(AgentLimitsTest.group("team/g", 64, "m")))
                .build());

        assertThat(nextInput()).isEqualTo(new Input.GroupRemoved("team/g"));
        assertThat(pod.received()).containsExactly("removed team/g");
        awaitRefused(List.of("team/g"));

        down.onNext(OperatorMessage.newBuilder()
                .setRosterDiff(RosterDiff.newBuilder()
                        .setBaseEpoch(1)
                        .setBaseRevision(1)
                        .setChanged(roster(2)))
                .build());
        down.onNext(OperatorMessage.newBuilder().setRoster(roster(3, "self")).build());
        assertThat(nextInput()).isInstanceOf(Input.RosterReceived.class);
        awaitRefused(List.of());
        assertThat(counts.of(DropReason.OPERATOR_MALFORMED)).isZero();
    }

    private void awaitRefused(List<String> expected) throws InterruptedException {
        List<String> refused;
        do {
            refused = nextOf(AgentMessage.BodyCase.IDLE).getIdle().getRefusedGroupsList();
        } while (!expected.equals(refused));
    }
}
