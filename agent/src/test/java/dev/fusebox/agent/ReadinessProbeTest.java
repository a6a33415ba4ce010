package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.operator.TestOperator;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole agent and a fake operator, as the kubelet's readiness probe sees them. */
@Timeout(60)
class ReadinessProbeTest {
    private final TestOperator operator = new TestOperator(0);

    ReadinessProbeTest() throws IOException {}

    @AfterEach
    void close() throws InterruptedException {
        operator.close();
    }

    /** An agent cannot be stopped, and may still write here when its test ends. */
    private static Path folder() throws IOException {
        return Files.createTempDirectory(Path.of("target"), "readiness");
    }

    private RunningAgent start(Path folder) throws Exception {
        return new RunningAgent(
                "127.0.0.1", "--operator=" + operator.address(), "--state-dir=" + folder, "--files-dir=" + folder);
    }

    private static String probe(RunningAgent agent, String query) throws IOException {
        try (RunningAgent.Response response = new RunningAgent.Response(agent.healthPort, "GET /readyz" + query)) {
            return response.await("HTTP/1.1 ");
        }
    }

    private void formServingGroupOfOne() throws InterruptedException {
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        down.onNext(OperatorMessage.newBuilder()
                .setReadiness(ReadinessRule.newBuilder().setGroup("team/g").setFullSize(1))
                .build());
        down.onNext(OperatorMessage.newBuilder()
                .setRoster(Roster.newBuilder()
                        .setGroupEpoch(
                                GroupEpoch.newBuilder().setGroup("team/g").setEpoch(1))
                        .setRevision(1)
                        .setFate(Fate.NOTIFY)
                        .addMembers(RosterMember.newBuilder()
                                .setId("self")
                                .setAddress("127.0.0.1:7946")
                                .setJoinedRevision(1)
                                .setRankOrder(7)))
                .build());
        FuseState reported = FuseState.FORMING;
        while (reported != FuseState.INTACT) {
            reported = operator.next().getGroup().getFuse();
        }
    }

    @Test
    void agentWithoutAGroupIsReadyUnlessTheProbeAwaitsOne() throws Exception {
        RunningAgent agent = start(folder());
        assertThat(probe(agent, "")).startsWith("200");
        assertThat(probe(agent, "?awaitGroup=3600")).startsWith("503");
        assertThat(probe(agent, "?awaitGroup=always")).startsWith("503");
        assertThat(probe(agent, "?awaitGroup=-1")).startsWith("400");
    }

    @Test
    void restartedAgentKeepsItsRankAndIsReadyUntilTheBurnWhileTheOperatorIsSilent() throws Exception {
        Path before = folder();
        RunningAgent first = start(before);
        formServingGroupOfOne();
        assertThat(probe(first, "?awaitGroup=always")).startsWith("200");

        Path after = folder();
        Files.copy(before.resolve("state"), after.resolve("state"));
        Files.copy(before.resolve("readiness"), after.resolve("readiness"));
        RunningAgent restarted = start(after);
        assertThat(probe(restarted, "?awaitGroup=always")).startsWith("200");
        assertThat(restarted.ask("GET /v1/groups")).contains("\"rankOrder\":7");

        assertThat(restarted.ask("POST /v1/groups/g/signal")).startsWith("HTTP/1.1 20");
        assertThat(probe(restarted, "")).startsWith("503");
    }
}
