package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AgentTest {
    /** Only for requests that are expected to time out. */
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);

    private static final String TRAINER = "{\"group\":\"demo/trainer\",\"epoch\":3,\"fuse\":\"Intact\",\"members\":["
            + "{\"id\":\"u1\",\"name\":\"t-0\",\"node\":\"n1\",\"address\":\"10.0.0.1:7946\",\"self\":false,\"state\":\"Healthy\"},"
            + "{\"id\":\"u2\",\"name\":\"t-1\",\"node\":\"n2\",\"address\":\"[fd00::2]:7946\",\"self\":true,\"state\":\"Healthy\"}]}";

    @Test
    void clientListsThePodsGroupsWithMembersAndRank() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.json(200, "{\"groups\":[" + TRAINER + "]}"))) {
            List<Group> groups = agent.client().groups();

            assertThat(groups)
                    .containsExactly(new Group(
                            "demo/trainer",
                            3,
                            "Intact",
                            List.of(
                                    new Member("u1", "t-0", "n1", "10.0.0.1:7946", false, "Healthy"),
                                    new Member("u2", "t-1", "n2", "[fd00::2]:7946", true, "Healthy"))));
            assertThat(groups.get(0).rank()).isEqualTo(1);
            assertThat(groups.get(0).members()).extracting(Member::host).containsExactly("10.0.0.1", "fd00::2");
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/groups");
        }
    }

    @Test
    void clientSendsAProgressStepAndRefusesANegativeOne() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.text("HTTP/1.1 204 No Content\r\n\r\n"))) {
            assertThatThrownBy(() -> agent.client().progress(-1)).hasMessage("step must be at least 0, not -1");
            agent.client().progress(41_230);

            assertThat(agent.nextRequest()).isEqualTo("POST /v1/progress {\"step\":41230}");
        }
    }

    @Test
    void clientSendsTheRightHttpRequestForProgressLeaveSignalAndGroup() throws Exception {
        TestingAgent.Script done = TestingAgent.text("HTTP/1.1 204 No Content\r\n\r\n");
        try (TestingAgent agent =
                new TestingAgent(done, done, TestingAgent.json(200, TRAINER), TestingAgent.json(200, TRAINER))) {
            ProgressSender.to(URI.create(agent.endpoint())).setFlushTimeout(Duration.ofSeconds(30));
            agent.client().progress();
            agent.client().leave("end \"of\" work\n");
            agent.client().signal("demo/trainer", "bad loss");
            agent.client().group("a b+c");

            assertThat(agent.nextRequest()).isEqualTo("POST /v1/progress");
            assertThat(agent.nextRequest())
                    .isEqualTo("POST /v1/leave {\"reason\":\"end \\u0022of\\u0022 work\\u000a\"}");
            assertThat(agent.nextRequest())
                    .isEqualTo("POST /v1/groups/demo%2Ftrainer/signal {\"reason\":\"bad loss\"}");
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/groups/a%20b%2Bc");
        }
    }

    @Test
    void clientTruncatesALongReasonWithoutSplittingACharacter() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.json(200, TRAINER))) {
            agent.client()
                    .signal("g", "x".repeat(255) + Character.toString(0x1F525).repeat(2_000));

            assertThat(agent.nextRequest()).endsWith("{\"reason\":\"" + "x".repeat(255) + "\"}");
        }
    }

    @Test
    void clientSendsTheEpochWithASignalWhenOneIsGiven() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.json(200, TRAINER))) {
            agent.client().signal("g", "late", 3);

            assertThat(agent.nextRequest()).isEqualTo("POST /v1/groups/g/signal {\"reason\":\"late\",\"epoch\":3}");
        }
    }

    @Test
    void clientSendsALeaveFromAnInterruptedThreadAndKeepsTheInterrupt() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.text("HTTP/1.1 204 No Content\r\n\r\n"))) {
            Thread.currentThread().interrupt();
            agent.client().leave("done");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(agent.nextRequest()).startsWith("POST /v1/leave");
        }
    }

    @Test
    void clientRepeatsAwaitWhenItsTimeoutExceedsTheAgentsMaximum() throws Exception {
        try (TestingAgent agent =
                new TestingAgent(TestingAgent.json(504, "{\"error\":\"not yet\"}"), TestingAgent.json(200, TRAINER))) {
            assertThat(agent.client().await("trainer", 3, Duration.ofHours(1)).epoch())
                    .isEqualTo(3);
            assertThat(agent.nextRequest())
                    .isEqualTo("GET /v1/groups/trainer/await?epoch=3&timeoutMilliseconds=300000");
            assertThat(agent.nextRequest())
                    .isEqualTo("GET /v1/groups/trainer/await?epoch=3&timeoutMilliseconds=300000");
        }
    }

    @Test
    void clientAwaitThatTimesOutThrowsNotWholeWithTheGroupsState() throws Exception {
        try (TestingAgent agent = new TestingAgent(
                TestingAgent.json(504, "{\"error\":\"the group did not become Intact: it is Forming\"}"))) {
            assertThat(failure(() -> agent.client().await("trainer", 9, Duration.ofMillis(10))))
                    .isEqualTo("NOT_WHOLE the group did not become Intact: it is Forming");
        }
    }

    @Test
    void clientThrowsNoSuchGroupForAnUnknownGroup() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.json(404, "{\"error\":\"no group \\\"x\\\"\"}"))) {
            assertThat(failure(() -> agent.client().group("x"))).isEqualTo("NO_SUCH_GROUP no group \"x\"");
        }
    }

    @Test
    void clientThrowsRefusedWithTheAgentsMessageOnHttp409() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.json(409, "{\"error\":\"still forming\"}"))) {
            assertThat(failure(() -> agent.client().signal("x", ""))).isEqualTo("REFUSED still forming");
        }
    }

    @Test
    void clientBlamesAnOlderAgentWhenARouteAnswers404() throws Exception {
        TestingAgent.Script unknown = TestingAgent.json(404, "{\"error\":\"nothing is here\"}");
        try (TestingAgent agent = new TestingAgent(unknown, unknown)) {
            assertThat(failure(() -> agent.client().leave("")))
                    .isEqualTo(
                            "NOT_UNDERSTOOD status 404 for /v1/leave: not a Fusebox agent, or one older than this client");
            assertThat(failure(() -> agent.client().await("x")))
                    .isEqualTo(
                            "NOT_UNDERSTOOD status 404 for /v1/groups/x/await: not a Fusebox agent, or one older than this client");
        }
    }

    @Test
    void clientThrowsUnreachableWhenTheAgentsPortIsClosed() throws Exception {
        // Its port is taken, so that no other process of this machine can listen there.
        try (Socket silent = new Socket()) {
            silent.bind(new InetSocketAddress("127.0.0.1", 0));
            Agent client = new Agent("http://127.0.0.1:" + silent.getLocalPort(), Duration.ofSeconds(30));

            assertThat(failure(client::groups))
                    .startsWith("UNREACHABLE cannot reach the agent at http://127.0.0.1:")
                    .endsWith(": Connection refused");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\0\1\2\3\n\n\n",
                "SSH-2.0-OpenSSH_9.2\r\n",
                "HTTP/1.1 200 OK\r\nno header\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: x\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n",
                "HTTP/1.1 200 OK\r\n\r\n<html>",
                "HTTP/1.1 200 OK\r\n\r\n{\"group\":7}",
                "HTTP/1.1 500 OK\r\n\r\n<html>"
            })
    void clientThrowsNotUnderstoodForAMalformedResponse(String rubbish) throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.text(rubbish))) {
            assertThat(failure(() -> agent.client().group("x"))).startsWith("NOT_UNDERSTOOD ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 20", "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n{"})
    void clientTimesOutWhenAResponseStopsHalfway(String beginning) throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.held(TestingAgent.text(beginning)))) {
            Agent client = agent.client().withTimeout(SHORT_TIMEOUT);

            assertThat(failure(() -> client.group("x")))
                    .startsWith("UNREACHABLE the agent at http://127.0.0.1:")
                    .endsWith(" did not answer in time");
            agent.awaitClosed();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\n\r\n"})
    void clientFailsAndDisconnectsWhenAResponseNeverEnds(String beginning) throws Exception {
        try (TestingAgent agent = new TestingAgent(out -> {
            TestingAgent.text(beginning).answer(out);
            while (true) {
                out.write('a');
            }
        })) {
            Agent client = agent.client().withTimeout(SHORT_TIMEOUT);

            assertThat(failure(() -> client.group("x"))).doesNotStartWith("REFUSED");
            agent.awaitClosed();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1:7117", "https://127.0.0.1:7117", "http:///x", "http://a b"})
    void clientRefusesAnEndpointThatIsNotAnHttpUrl(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new Agent(text, Duration.ofSeconds(1)))
                .withMessage("FUSEBOX_ENDPOINT: \"" + text
                        + "\" is not an http address; set it to one like http://127.0.0.1:7117");
    }

    private static String failure(ThrowingCallable call) {
        AgentException thrown = catchThrowableOfType(AgentException.class, call);
        return thrown.reason() + " " + thrown.getMessage();
    }
}
