package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.MemberReport;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After a rollback of the operator, agents send messages and values that it does not know. */
@Timeout(60)
class NewerAgentsTest {
    private static final AgentMessage KNOWN = FakeAgent.report("shop/cart", 1, FuseState.INTACT);
    private static final GroupReport NEW_FUSE =
            KNOWN.getGroup().toBuilder().setFuseValue(99).build();
    private static final UnknownFieldSet NEW_FIELD = UnknownFieldSet.newBuilder()
            .addField(
                    99,
                    UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.EMPTY)
                            .build())
            .build();

    private final RecordingListener listener = new RecordingListener();
    private AgentGateway gateway;

    @BeforeEach
    void listen() throws IOException {
        gateway = new AgentGateway(
                0,
                TransportCredentials.insecure(),
                listener,
                AgentAttachGate.OPEN,
                listener::drops,
                listener::quarantined,
                List.of(),
                () -> 0);
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    static Stream<AgentMessage> unknown() {
        return Stream.of(
                        AgentMessage.newBuilder().setUnknownFields(NEW_FIELD),
                        AgentMessage.newBuilder().setGroup(NEW_FUSE),
                        AgentMessage.newBuilder()
                                .setMember(MemberReport.newBuilder()
                                        .setGroupEpoch(NEW_FUSE.getGroupEpoch())
                                        .setSubject("b")
                                        .setStateValue(99)),
                        AgentMessage.newBuilder()
                                .setEvidence(Evidence.newBuilder()
                                        .setGroupEpoch(NEW_FUSE.getGroupEpoch())
                                        .setObserver("a")
                                        .setSubject("b")
                                        .setUnknownFields(NEW_FIELD)))
                .map(AgentMessage.Builder::build);
    }

    @ParameterizedTest
    @MethodSource("unknown")
    void unknownMessagesFromANewerAgentAreDroppedWithoutQuarantine(AgentMessage unknown) throws InterruptedException {
        try (FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            String last = "";
            for (int i = 0; i < 2 * AgentQuarantine.LIMIT; i++) {
                agent.send(unknown);
                last = listener.next();
                assertThat(last).startsWith("dropped");
            }
            assertThat(last).isEqualTo("dropped UNSUPPORTED");
            agent.send(KNOWN.toBuilder().setUnknownFields(NEW_FIELD).build());
            assertThat(listener.next()).isEqualTo("a GROUP");
        }
    }

    @Test
    void unknownMessagesCountTowardAnAgentsRateLimit() throws InterruptedException {
        try (FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(FakeAgent.hello("a"));
            assertThat(listener.next()).isEqualTo("attached a");
            for (int i = 0; i < MessageRateLimit.BURST; i++) {
                agent.send(AgentMessage.newBuilder().setGroup(NEW_FUSE).build());
            }
            for (int i = 1; i < MessageRateLimit.BURST; i++) {
                assertThat(listener.next()).isEqualTo("dropped UNSUPPORTED");
            }
            assertThat(listener.next()).isEqualTo("dropped TOO_FAST");
        }
    }

    @Test
    void agentAttachesEvenIfItsHelloHasAnUnknownFuseState() throws InterruptedException {
        AgentMessage.Builder hello = FakeAgent.hello("a").toBuilder();
        hello.getHelloBuilder().addGroups(NEW_FUSE).addGroups(KNOWN.getGroup());
        try (FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(hello.build());
            assertThat(listener.next()).isEqualTo("attached a");
        }
    }
}
