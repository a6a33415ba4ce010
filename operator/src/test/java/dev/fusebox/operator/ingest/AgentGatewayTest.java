package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.Status;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class AgentGatewayTest {
    private static final String GROUP = "shop/cart";

    private final RecordingListener listener = new RecordingListener();
    private final AtomicLong clock = new AtomicLong();
    private volatile Optional<Refusal> admission = Optional.empty();
    private volatile Runnable onClockRead = () -> {};
    private AgentGateway gateway;

    @BeforeEach
    void listen() throws IOException {
        gateway = new AgentGateway(
                0,
                TransportCredentials.insecure(),
                listener,
                () -> admission,
                listener::drops,
                listener::quarantined,
                List.of(),
                () -> {
                    onClockRead.run();
                    return clock.get();
                });
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    private FakeAgent agent() {
        return new FakeAgent(gateway.port(), true);
    }

    @Test
    void gatewayForwardsAnAgentsAttachReportAndDetachInOrder() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a")).send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(listener.next()).isEqualTo("a GROUP");
        }
        assertThat(listener.next()).isEqualTo("detached a");
    }

    /** The session reads the clock for its rate limit, in the middle of each message. */
    @Test
    void agentThatIsDismissedWhileItsReportIsReadDoesNotCountAsAStranger() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            onClockRead = () -> gateway.dismissAll(all -> Refusal.getDefaultInstance());
            agent.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("detached a");
        }
        try (FakeAgent next = agent()) {
            next.send(FakeAgent.hello("b"));
            assertThat(listener.next()).isEqualTo("attached b");
        }
    }

    @Test
    void floodOfMemberReportsReachesTheHubOnlyUpToTheBurstAndEndsInAQuarantine() throws Exception {
        MemberReport.Builder member = MemberReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(1))
                .setState(MemberReport.State.HEALTHY);
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            // The clock stands, so the hello and these reports use up the burst. Each further one costs 0.01 points.
            int forwarded = MessageRateLimit.BURST - 1;
            int dropped = 100 * AgentQuarantine.LIMIT;
            for (int sent = 0; sent < forwarded + dropped; sent += 1_000) {
                int end = Math.min(sent + 1_000, forwarded + dropped);
                for (int i = sent; i < end; i++) {
                    agent.send(AgentMessage.newBuilder()
                            .setMember(member.setSubject("peer-" + i % 1_000))
                            .build());
                }
                for (int i = sent; i < end; i++) {
                    assertThat(listener.next()).isEqualTo(i < forwarded ? "a MEMBER" : "dropped TOO_FAST");
                }
            }
            assertThat(listener.next()).isEqualTo("quarantined a");
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        }
    }

    @Test
    void gatewaySendsALaterRosterAsADifference() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            gateway.push("a", AgentSendQueueTest.lettered(1, "abc"));
            assertThat(agent.hears().hasRoster()).isTrue();
            gateway.push("a", AgentSendQueueTest.lettered(2, "abcd"));
            assertThat(agent.hears().hasRosterDiff()).isTrue();
        }
    }

    @Test
    void gatewayAcknowledgesTheHelloAndABurnButNoOtherReport() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(agent.next().hasAck()).isTrue();
            for (FuseState fuse : List.of(FuseState.INTACT, FuseState.BURNT)) {
                agent.send(FakeAgent.report(GROUP, 1, fuse));
                listener.next();
            }
            gateway.push("a", AgentSendQueueTest.lettered(1, "abc"));
            assertThat(agent.next().hasAck()).isTrue();
            assertThat(agent.next().hasRoster()).isTrue();
        }
    }

    @Test
    void agentsPeerAddressIsAcceptedOnlyIfItMatchesTheConnectionsSource() throws InterruptedException {
        for (String address : List.of("127.0.0.1", "127.0.0.9")) {
            try (FakeAgent agent = agent()) {
                AgentHello hello = FakeAgent.hello("a").getHello();
                agent.send(AgentMessage.newBuilder()
                        .setHello(hello.toBuilder().setPeerAddress(address))
                        .build());
                assertThat(listener.next()).isEqualTo(address.endsWith("1") ? "attached a at 127.0.0.1" : "attached a");
            }
            assertThat(listener.next()).isEqualTo("detached a");
        }
    }

    @Test
    void gatewayClosesAStreamThatDoesNotBeginWithAHello() throws Exception {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("dropped STRANGER");
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
        assertThat(listener.waiting()).isZero();
    }

    @Test
    void gatewayClosesAStreamWhoseHelloHasNoMemberId() throws Exception {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello(""));
            assertThat(listener.next()).isEqualTo("dropped MALFORMED");
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
    }

    @Test
    void gatewayDropsUnparsableBytesAndKeepsTheStreamOpen() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"))
                    .send(new byte[] {1, 2, 3})
                    .send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(listener.next()).isEqualTo("dropped MALFORMED");
            assertThat(listener.next()).isEqualTo("a GROUP");
            assertThat(agent.isOpen()).isTrue();
        }
    }

    @Test
    void gatewayDropsAMessageOver64KibAndKeepsTheStreamOpen() throws InterruptedException {
        AgentMessage oversized = AgentMessage.newBuilder()
                .setHello(FakeAgent.hello("a").getHello().toBuilder()
                        .setPodNameBytes(ByteString.copyFrom(new byte[AgentGrpcMethods.MAX_BYTES])))
                .build();
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a")).send(oversized).send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(listener.next()).isEqualTo("dropped OVERSIZED");
            assertThat(listener.next()).isEqualTo("a GROUP");
        }
    }

    @Test
    void gatewayDropsReportsWithOutOfRangeFieldsAsMalformed() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"))
                    .send(FakeAgent.report("", 1, FuseState.INTACT))
                    .send(FakeAgent.report("g".repeat(318), 1, FuseState.INTACT))
                    .send(FakeAgent.report(GROUP, 0, FuseState.INTACT))
                    .send(FakeAgent.report(GROUP, -1, FuseState.INTACT))
                    .send(FakeAgent.report(GROUP, 1, FuseState.FUSE_UNSPECIFIED))
                    .send(AgentMessage.getDefaultInstance())
                    .send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("attached a");
            for (int i = 0; i < 6; i++) {
                assertThat(listener.next()).isEqualTo("dropped MALFORMED");
            }
            assertThat(listener.next()).isEqualTo("a GROUP");
        }
    }

    @Test
    void gatewayDropsASecondHelloAndKeepsTheStreamOpen() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a")).send(FakeAgent.hello("b"));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(listener.next()).isEqualTo("dropped MALFORMED");
            assertThat(agent.isOpen()).isTrue();
        }
    }

    @Test
    void newStreamOfTheSameAgentReplacesTheOldOneWithoutADetach() throws Exception {
        try (FakeAgent first = agent();
                FakeAgent second = agent()) {
            first.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            second.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            assertThat(first.isClosed().getCode()).isEqualTo(Status.Code.ABORTED);
            gateway.push("a", roster(1, 1));
            assertThat(second.hears().getRoster().getRevision()).isEqualTo(1);
            assertThat(listener.waiting()).isZero();
        }
        assertThat(listener.next()).isEqualTo("detached a");
    }

    @Test
    void gatewayThrottlesOnlyTheAgentThatExceedsTheMessageRate() throws InterruptedException {
        int burst = MessageRateLimit.BURST - 1;
        try (FakeAgent loud = agent()) {
            loud.send(FakeAgent.hello("loud"));
            assertThat(listener.next()).isEqualTo("attached loud");
            for (int i = 0; i < burst + 1; i++) {
                loud.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            }
            for (int i = 0; i < burst; i++) {
                assertThat(listener.next()).isEqualTo("loud GROUP");
            }
            assertThat(listener.next()).isEqualTo("dropped TOO_FAST");
            // Connects only now, because the gateway closes a connection that sends no hello for 5 s.
            try (FakeAgent calm = agent()) {
                calm.send(FakeAgent.hello("calm"));
                assertThat(listener.next()).isEqualTo("attached calm");
                clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
                loud.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
                assertThat(listener.next()).isEqualTo("loud GROUP");
            }
        }
    }

    @Test
    void slowlyReadingAgentSkipsOutdatedRostersAndGetsTheLatest() throws InterruptedException {
        int revisions = 20_000;
        try (FakeAgent agent = new FakeAgent(gateway.port(), false)) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            for (int revision = 1; revision <= revisions; revision++) {
                gateway.push("a", roster(revision, 20));
            }
            agent.reads(1);
            assertThat(agent.next().hasAck()).isTrue();
            int read = 0;
            long last = 0;
            while (last < revisions) {
                agent.reads(1);
                long revision = agent.hears().getRoster().getRevision();
                assertThat(revision).isGreaterThan(last);
                last = revision;
                read++;
            }
            // What was not in the transport's buffers was replaced, not queued.
            assertThat(read).isLessThan(revisions / 2);
        }
    }

    @Test
    void gatewayDeliversAPodFactBeforeARosterPushedAfterIt() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            gateway.push("a", fact("b"));
            gateway.push("a", roster(2, 1));
            assertThat(agent.hears().getFact().getMember()).isEqualTo("b");
            assertThat(agent.hears().getRoster().getRevision()).isEqualTo(2);
        }
    }

    @Test
    void gatewayIgnoresAMessagePushedToAnAgentThatIsNotAttached() throws InterruptedException {
        gateway.push("nobody", roster(1, 1));
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
        }
    }

    @Test
    void gatewayDetachesAnAgentWhoseStreamBreaks() throws InterruptedException {
        FakeAgent agent = agent();
        agent.send(FakeAgent.hello("a"));
        assertThat(listener.next()).isEqualTo("attached a");
        agent.breaks();
        assertThat(listener.next()).isEqualTo("detached a");
    }

    @Test
    void replicaThatIsNotLeaderRefusesAgentsWithTheLeadersAddress() throws Exception {
        admission = Optional.of(Refusal.newBuilder()
                .setReason("another replica leads")
                .setLeaderAddress("198.19.1.9:7443")
                .setRetryAfterMilliseconds(120)
                .build());
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(agent.hears().getRefusal()).isEqualTo(admission.orElseThrow());
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
        assertThat(listener.waiting()).isZero();
    }

    @Test
    void attachedAgentsAreRedirectedWhenAnotherReplicaBecomesLeader() throws Exception {
        Refusal elsewhere =
                Refusal.newBuilder().setLeaderAddress("198.19.1.9:7443").build();
        try (FakeAgent first = agent();
                FakeAgent second = agent()) {
            first.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            second.send(FakeAgent.hello("b"));
            assertThat(listener.next()).isEqualTo("attached b");
            gateway.dismissAll(all -> elsewhere);
            assertThat(first.hears().getRefusal()).isEqualTo(elsewhere);
            assertThat(second.hears().getRefusal()).isEqualTo(elsewhere);
            assertThat(listener.next()).startsWith("detached");
            assertThat(listener.next()).startsWith("detached");
        }
    }

    @Test
    void gatewayDisconnectsAnAgentWhenThereIsNoRoomForItsReport() throws Exception {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            listener.full = true;
            agent.send(FakeAgent.report(GROUP, 1, FuseState.BURNT));
            assertThat(agent.hears().getRefusal().getReason()).contains("at its limit of agents");
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(listener.next()).isEqualTo("dropped NO_ROOM");
            assertThat(listener.next()).isEqualTo("detached a");
        }
    }

    @Test
    void agentThatKeepsSendingMalformedMessagesIsQuarantinedForAMinute() throws Exception {
        try (FakeAgent liar = agent();
                FakeAgent calm = agent()) {
            liar.send(FakeAgent.hello("liar"));
            assertThat(listener.next()).isEqualTo("attached liar");
            calm.send(FakeAgent.hello("calm"));
            assertThat(listener.next()).isEqualTo("attached calm");
            for (int i = 0; i < AgentQuarantine.LIMIT; i++) {
                liar.send(new byte[] {1, 2, 3});
                assertThat(listener.next()).isEqualTo("dropped MALFORMED");
            }
            assertThat(listener.next()).isEqualTo("quarantined liar");
            assertThat(liar.hears().getRefusal().getRetryAfterMilliseconds()).isEqualTo(60_000);
            Status why = liar.isClosed();
            assertThat(why.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            assertThat(why.getDescription()).contains("quarantined", "malformed");
            assertThat(listener.next()).isEqualTo("detached liar");

            try (FakeAgent again = agent()) {
                clock.addAndGet(TimeUnit.SECONDS.toNanos(20));
                again.send(FakeAgent.hello("liar"));
                assertThat(again.hears().getRefusal().getRetryAfterMilliseconds())
                        .isEqualTo(40_000);
                assertThat(listener.next()).isEqualTo("dropped QUARANTINED");
            }
            calm.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("calm GROUP");
            assertThat(calm.isOpen()).isTrue();

            try (FakeAgent later = agent()) {
                clock.addAndGet(TimeUnit.SECONDS.toNanos(40));
                later.send(FakeAgent.hello("liar"));
                assertThat(listener.next()).isEqualTo("attached liar");
            }
        }
    }

    @Test
    void messagesThatTheHubRefusesCountTowardAnAgentsQuarantine() throws Exception {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            for (int i = 0; i < AgentQuarantine.LIMIT; i++) {
                gateway.refused("a", DropReason.FOREIGN_GROUP);
            }
            assertThat(agent.hears().getRefusal().getReason()).startsWith("quarantined");
            assertThat(agent.isClosed().getDescription()).contains("foreign_group");
        }
    }

    @Test
    void staleReportsDoNotCountTowardAnAgentsQuarantine() throws InterruptedException {
        try (FakeAgent agent = agent()) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            for (int i = 0; i < 10 * AgentQuarantine.LIMIT; i++) {
                gateway.refused("a", DropReason.STALE);
            }
            agent.send(FakeAgent.report(GROUP, 1, FuseState.INTACT));
            assertThat(listener.next()).isEqualTo("a GROUP");
        }
    }

    /** No two revisions share a member, so each roster is sent whole. */
    private static OperatorMessage roster(long revision, int members) {
        Roster.Builder roster = Roster.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(1))
                .setRevision(revision);
        for (int i = 0; i < members; i++) {
            roster.addMembers(RosterMember.newBuilder()
                    .setId("uid-" + revision + "-" + i)
                    .setName("a-rather-long-name-of-a-pod-" + i));
        }
        return OperatorMessage.newBuilder().setRoster(roster).build();
    }

    private static OperatorMessage fact(String member) {
        return OperatorMessage.newBuilder()
                .setFact(ReportedFact.newBuilder()
                        .setGroupEpoch(GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(1))
                        .setMember(member)
                        .setKind(ReportedFact.Kind.POD_LEFT))
                .build();
    }

    @Test
    void maximumNumberOfAgentsScalesWithTheOperatorsHeap() {
        // The JVM reports its heap without one survivor space.
        assertThat(AgentGateway.maxAgents(158L << 20)).isEqualTo(5_000);
        assertThat(AgentGateway.maxAgents(318L << 20)).isEqualTo(10_000);
    }
}
