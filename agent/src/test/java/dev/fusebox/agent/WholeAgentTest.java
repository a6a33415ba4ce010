package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.net.InetAddresses;
import dev.fusebox.agent.RunningAgent.Response;
import dev.fusebox.agent.operator.TestOperator;
import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RestartRule;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole agent in a group of one, between its application and a fake operator or a roster file. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WholeAgentTest {
    /** An agent cannot be stopped, and may still write here when its test ends. */
    private final Path folder = Files.createTempDirectory(Path.of("target"), "whole-agent");

    private final TestOperator operator = new TestOperator(0);

    WholeAgentTest() throws IOException {}

    @AfterEach
    void close() throws InterruptedException {
        operator.close();
    }

    @Test
    void viewOnTheHealthPortShowsTheCrashOfAMemberFromARosterFile() throws Exception {
        RunningAgent agent = fromFile();
        try (Response events = agent.events()) {
            agent.lifeline().close();
            events.event("fuse-burnt");
        }
        try (Response view = new Response(agent.healthPort, "GET /v1/view")) {
            assertThat(view.await("{")).contains("\"fuse\":\"Burnt\"", "\"how\":\"Crashed\"");
        }
    }

    @Test
    void markForSilentWorkNeedsSecondsFromZeroAndAShortId() throws Exception {
        RunningAgent agent = fromFile();
        for (String seconds : List.of("0", "0.5", "3600", "1e300")) {
            assertThat(agent.post("/v1/busy", "{\"seconds\":" + seconds + "}")).startsWith("HTTP/1.1 204");
        }
        for (String seconds : List.of("", "null", "-1", "\"NaN\"", "[1]", "1,\"id\":\"" + "x".repeat(65) + "\"")) {
            assertThat(agent.post("/v1/busy", "{\"seconds\":" + seconds + "}")).startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void applicationCrashAfterAnEarlierLeaveBurnsTheFuse() throws Exception {
        RunningAgent agent = fromFile();
        try (Response events = agent.events()) {
            try (Response first = agent.lifeline()) {
                agent.ask("POST /v1/leave");
            }
            agent.lifeline().close();

            assertThat(events.event("fuse-burnt")).contains("ApplicationFailed");
            assertThat(agent.ask("GET /v1/groups")).contains("\"leaving\":false");
        }
    }

    @Test
    void crashOfOneProcessBurnsTheFuseEvenAfterAnotherProcessLeft() throws Exception {
        RunningAgent agent = fromFile();
        try (Response events = agent.events()) {
            try (Response crashes = agent.lifeline("Fusebox-Process: a");
                    Response finishes = agent.lifeline("Fusebox-Process: b")) {
                agent.ask("POST /v1/leave", "Fusebox-Process: b");
            }

            assertThat(events.event("fuse-burnt")).contains("ApplicationFailed");
        }
    }

    @Test
    void newLifelineDoesNotClearAFailedApplicationCheck() throws Exception {
        RunningAgent agent = fromOperator(operator, "127.0.0.1");
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        try (Response events = agent.events()) {
            ApplicationCheck.Builder check = ApplicationCheck.newBuilder()
                    .setPeriodMilliseconds(500)
                    .setTimeoutMilliseconds(500)
                    .setFailureThreshold(3);
            try (ServerSocket served = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
                push(down, roster(1).setApplication(check.setTcpPort(served.getLocalPort())));
                while (operator.next().getIdle().getApplication() != ApplicationState.APPLICATION_HEALTHY) {
                    // A check counts from its first success.
                }
            }
            events.event("fuse-burnt");
            agent.lifeline().close();

            try (Response hangs = agent.lifeline()) {
                push(down, roster(2).setApplication(check));
                assertThat(events.event("fuse-burnt")).contains("\"epoch\":2", "missed 3 times");
            }
        }
    }

    @Test
    void removalFromAGroupIsSentAsAnEventAndShownInLaterSnapshots() throws Exception {
        RunningAgent agent = fromOperator(operator, "127.0.0.1");
        StreamObserver<OperatorMessage> down = operator.awaitAttached();
        try (Response events = agent.events()) {
            push(down, roster(1));
            down.onNext(OperatorMessage.newBuilder()
                    .setGroupRemoved(GroupRemoved.newBuilder().setGroup("team/g"))
                    .build());

            String removal = events.event("group-removed");
            assertThat(removal).startsWith("{\"group\":\"team/g\",\"epoch\":1,\"reason\":");
            assertThat(agent.ask("GET /v1/groups")).endsWith("\"groups\":[],\"removed\":[" + removal + "]}");

            push(down, roster(2));
            events.event("fuse-intact");
            assertThat(agent.ask("GET /v1/groups")).doesNotContain("removed");
        }
    }

    @Test
    void eventIdFromBeforeAStatelessAgentRestartGetsASnapshot() throws Exception {
        try (Response before = fromFile().open("GET /v1/events")) {
            String id = before.await("id: ");
            RunningAgent restarted = fromFile();
            restarted.ask("POST /v1/groups/g/signal");

            try (Response after = restarted.open("GET /v1/events", "Last-Event-ID: " + id)) {
                assertThat(after.await("event: ")).isEqualTo("snapshot");
            }
        }
    }

    @Test
    void agentKeepsAnsweringWhileReadingItsRosterFileBlocks() throws Exception {
        RunningAgent agent = fromFile();
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        Files.move(pipe, rosterFile(), StandardCopyOption.ATOMIC_MOVE);

        // Opening returns once the agent reads the pipe.
        try (OutputStream silent = Files.newOutputStream(rosterFile())) {
            Files.delete(rosterFile());
            assertThat(agent.ask("GET /v1/groups")).contains("Intact");
        }
    }

    @Test
    void newGroupInTheRosterFileReplacesTheOldGroup() throws Exception {
        RunningAgent agent = fromFile();
        writeRoster("other");
        agent.ask("GET /v1/groups/other/await");

        assertThat(agent.ask("GET /v1/groups/g")).startsWith("HTTP/1.1 404");
    }

    @Test
    void errorForAnUnknownGroupNamesTheGroupsOfThePod() throws Exception {
        assertThat(fromFile().ask("GET /v1/groups/typo/await?timeoutMilliseconds=1"))
                .contains("this pod is in g");
    }

    @Test
    void burnSavedJustBeforeAnAgentCrashStillTriggersTheContainerRestart() throws Exception {
        RunningAgent crashes = fromOperator(operator, "127.0.0.1");
        RestartRule.Builder rule = RestartRule.newBuilder()
                .setAllowed(true)
                .setMaxActions(1)
                .setWindowSeconds(60)
                .setDelayMilliseconds(60_000);
        push(
                operator.awaitAttached(),
                roster(1).setFate(Fate.RESTART_CONTAINERS).setRestartRule(rule));
        crashes.ask("GET /v1/groups/g/await");
        crashes.ask("POST /v1/groups/g/signal");
        Files.delete(folder.resolve("restarts"));

        try (TestOperator next = new TestOperator(0)) {
            fromOperator(next, "127.0.0.1");
            assertThat(next.next().getHello().getApplication())
                    .as("a restart is pending")
                    .isEqualTo(ApplicationState.APPLICATION_FAILED_STATE);
        }
    }

    @Test
    void agentReportsItsApplicationFinishedWhenFuseboxRunLeaves() throws Exception {
        RunningAgent agent = fromOperator(operator, "127.0.0.1");
        operator.awaitAttached();

        agent.ask("POST /v1/leave", "Fusebox-Client: run");

        // The hello and other summaries may come first.
        ApplicationState reported = ApplicationState.APPLICATION_UNKNOWN;
        for (int message = 0; message < 10 && reported == ApplicationState.APPLICATION_UNKNOWN; message++) {
            reported = operator.next().getIdle().getApplication();
        }
        assertThat(reported).isEqualTo(ApplicationState.APPLICATION_FINISHED);
    }

    @Test
    void agentOfAnIpv6PodAcceptsThePreStopHookOverIpv4() throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddresses.forString("::1")) != null, "no IPv6 here");
        RunningAgent agent = fromOperator(operator, "::1");

        try (Response hook = new Response(agent.healthPort, "GET /prestop")) {
            assertThat(hook.await("HTTP/1.1 ")).startsWith("200");
        }
    }

    private RunningAgent fromOperator(TestOperator from, String podAddress) throws Exception {
        return new RunningAgent(
                podAddress, "--operator=" + from.address(), "--state-dir=" + folder, "--files-dir=" + folder);
    }

    private RunningAgent fromFile() throws Exception {
        writeRoster("g");
        RunningAgent agent = new RunningAgent("", "--roster=" + rosterFile(), "--self=self");
        agent.ask("GET /v1/groups/g/await");
        return agent;
    }

    private Path rosterFile() {
        return folder.resolve("roster.json");
    }

    private void writeRoster(String group) throws IOException {
        Path next = Files.writeString(
                folder.resolve("next"),
                "{\"group\":\"" + group
                        + "\",\"epoch\":1,\"members\":[{\"id\":\"self\",\"address\":\"127.0.0.1:7946\"}]}");
        Files.move(next, rosterFile(), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Roster.Builder roster(long epoch) {
        return Roster.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup("team/g").setEpoch(epoch))
                .setRevision(1)
                .setFate(Fate.NOTIFY)
                .addMembers(RosterMember.newBuilder()
                        .setId("self")
                        .setAddress("127.0.0.1:7946")
                        .setJoinedRevision(1));
    }

    private static void push(StreamObserver<OperatorMessage> down, Roster.Builder roster) {
        down.onNext(OperatorMessage.newBuilder().setRoster(roster).build());
    }
}
