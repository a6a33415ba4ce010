package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.http.HttpEndpoint;
import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.supervisor.Supervision;
import dev.fusebox.agent.supervisor.TestingAgent;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocalApiTest {
    private static final MemberId SELF = new MemberId("m0");
    private static final GroupEpoch G = new GroupEpoch("team/trainer", 4);
    private static final long START_MILLIS = 9;

    private final LoopThread loop = new LoopThread();
    private final AgentCounters counts = new AgentCounters();
    private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();
    private final List<GroupView> views = new ArrayList<>(List.of(view(G, FuseState.INTACT)));
    private final AtomicInteger viewsTaken = new AtomicInteger();
    private final ApplicationHealth application =
            new ApplicationHealth(new TestingEnvironment(inputs::add).withTimersOf(loop.eventLoop()));
    private final BlockingQueue<CommandFailure> reported = new LinkedBlockingQueue<>();
    private final CommandFailures failures = new CommandFailures(reported::add);
    private final LocalApi api = api();
    private final int port = listen(api);
    private final HttpClient client = HttpClient.newHttpClient();

    LocalApiTest() throws IOException {}

    private LocalApi api() {
        return new LocalApi(
                SELF,
                START_MILLIS,
                this::views,
                this::rosters,
                this::onInput,
                application,
                failures,
                new Supervision(new TestingAgent()),
                () -> "",
                (nanos, action) -> () -> {},
                counts);
    }

    private int listen(LocalApi listening) throws IOException {
        return HttpEndpoint.listen(
                        loop.eventLoop(), new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), listening)
                .address()
                .getPort();
    }

    private List<GroupView> views() {
        viewsTaken.incrementAndGet();
        return List.copyOf(views);
    }

    private List<Roster> rosters() {
        return views.stream()
                .map(view -> new Roster(
                        view.groupEpoch(),
                        view.revision(),
                        view.members().stream().map(MemberView::member).toList(),
                        DetectionSettings.DEFAULTS,
                        Fate.NOTIFY,
                        false))
                .toList();
    }

    /** Fakes the member: a signal burns an intact fuse. */
    private void onInput(Input input) {
        inputs.add(input);
        if (input instanceof Input.Signalled signal) {
            views.replaceAll(view ->
                    view.groupEpoch().group().equals(signal.group()) ? view(view.groupEpoch(), FuseState.BURNT) : view);
        }
    }

    @AfterEach
    void close() {
        client.shutdownNow();
        loop.close();
    }

    private static GroupView view(GroupEpoch groupEpoch, FuseState fuse) {
        Optional<BurnCause> cause = fuse == FuseState.BURNT
                ? Optional.of(BurnCause.of(BurnCause.Kind.SIGNAL, List.of(SELF), SELF, "NaN"))
                : Optional.empty();
        RosterMember self = new RosterMember(SELF, "trainer-0", "tls:10.0.0.1:7946", "node1", "", 1);
        return new GroupView(
                groupEpoch,
                2,
                fuse,
                cause,
                List.of(new MemberView(self, MemberState.HEALTHY, Optional.empty(), 0, 0, 5, false, List.of())));
    }

    private HttpResponse<String> get(String path) throws Exception {
        return client.send(request(path).build(), BodyHandlers.ofString());
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return client.send(request(path).POST(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String path) {
        return withoutHeader(path).header("Fusebox-Client", "test");
    }

    private HttpRequest.Builder withoutHeader(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private Input nextInput() throws InterruptedException {
        Input next = inputs.poll(30, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no input in 30 s");
        }
        return next;
    }

    @Test
    void localApiFindsAGroupByItsFullOrShortName() throws Exception {
        String expected = "{\"group\":\"team/trainer\",\"epoch\":4,\"revision\":2,\"fuse\":\"Intact\",\"members\":["
                + "{\"id\":\"m0\",\"name\":\"trainer-0\",\"node\":\"node1\",\"address\":\"10.0.0.1:7946\",\"self\":true,"
                + "\"joinedRevision\":1,\"state\":\"Healthy\",\"levelMilli\":0,\"votes\":0,\"observers\":5}]}";

        assertThat(get("/v1/groups/trainer").body()).isEqualTo(expected);
        assertThat(get("/v1/groups/team%2Ftrainer").body()).isEqualTo(expected);
        assertThat(get("/v1/groups").body())
                .isEqualTo("{\"self\":{\"id\":\"m0\",\"name\":\"trainer-0\",\"node\":\"node1\"},\"leaving\":false,"
                        + "\"groups\":[" + expected + "]}");
    }

    @Test
    void localApiRefusesUnknownPathsWrongMethodsAndAmbiguousGroupNames() throws Exception {
        assertThat(get("/v1/groups/other").statusCode()).isEqualTo(404);
        assertThat(get("/v1/other").statusCode()).isEqualTo(404);
        assertThat(get("/v1/progress").statusCode()).isEqualTo(405);
        assertThat(get("/v1/leave").statusCode()).isEqualTo(405);
        views.add(view(new GroupEpoch("other/trainer", 1), FuseState.INTACT));
        assertThat(get("/v1/groups/trainer").statusCode()).isEqualTo(409);
        assertThat(inputs).isEmpty();
    }

    @Test
    void signalRequestBurnsTheFuseAndReturnsTheBurntGroup() throws Exception {
        HttpResponse<String> answer =
                post("/v1/groups/trainer/signal", "{\"reason\":\"a member joined\",\"step\":{\"n\":14}}");

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).contains("\"fuse\":\"Burnt\",\"cause\":{\"kind\":\"Signal\"");
        assertThat(nextInput()).isEqualTo(new Input.Signalled("team/trainer", Trigger.REQUESTED, "a member joined"));
    }

    @Test
    void malformedOversizedOrMistimedSignalRequestIsRefusedWithoutEffect() throws Exception {
        assertThat(post("/v1/groups/trainer/signal", "{\"epoch\":3}").statusCode())
                .isEqualTo(409);
        assertThat(post("/v1/groups/trainer/signal", "[").statusCode()).isEqualTo(400);
        assertThat(post("/v1/groups/trainer/signal", "{\"reason\":\"" + "x".repeat(257) + "\"}")
                        .statusCode())
                .isEqualTo(400);
        assertThat(post("/v1/groups/trainer/signal", "{\"reason\":\"" + "x".repeat(5_000) + "\"}")
                        .statusCode())
                .isEqualTo(413);
        views.set(0, view(G, FuseState.FORMING));
        assertThat(post("/v1/groups/trainer/signal", "").statusCode()).isEqualTo(409);
        assertThat(inputs).isEmpty();
    }

    @Test
    void controlCharactersInALeaveReasonAreReplacedBySpaces() throws Exception {
        assertThat(post("/v1/leave", "{\"reason\":\"done\\n\\u001b[2Jgone\\u009b\\u202eevil\"}")
                        .statusCode())
                .isEqualTo(204);

        assertThat(nextInput()).isEqualTo(new Input.ApplicationLeaving("done  [2Jgone  evil"));
    }

    @Test
    void lifelineRequestFromABrowserIsRefusedWithoutEffect() throws Exception {
        HttpResponse<String> answer = client.send(
                request("/v1/lifeline").header("Sec-Fetch-Site", "none").build(), BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(403);
        assertThat(answer.body()).contains("sec-fetch-site").hasLineCount(1);
        assertThat(inputs).isEmpty();
    }

    @Test
    void clientHeaderIsNeededForALifelineButNotForReadingGroups() throws Exception {
        HttpResponse<String> lifeline =
                client.send(withoutHeader("/v1/lifeline").build(), BodyHandlers.ofString());
        HttpResponse<String> groups = client.send(withoutHeader("/v1/groups").build(), BodyHandlers.ofString());

        assertThat(lifeline.statusCode()).isEqualTo(403);
        assertThat(lifeline.body()).contains("Fusebox-Client");
        assertThat(groups.statusCode()).isEqualTo(200);
        assertThat(inputs).isEmpty();

        client.send(request("/v1/lifeline").build(), BodyHandlers.ofInputStream())
                .body()
                .close();
        assertThat(nextInput()).isEqualTo(new Input.ApplicationHealthy());
    }

    @Test
    void leaveRequestReachesTheProtocolAndShowsTheMemberAsLeaving() throws Exception {
        assertThat(post("/v1/leave", "{\"reason\":\"scale-down\"}").statusCode())
                .isEqualTo(204);

        assertThat(nextInput()).isEqualTo(new Input.ApplicationLeaving("scale-down"));
        assertThat(get("/v1/groups").body()).contains("\"leaving\":true");
    }

    @Test
    void progressRequestsAreCountedWithoutAProtocolInput() throws Exception {
        assertThat(post("/v1/progress", "").statusCode()).isEqualTo(204);
        assertThat(post("/v1/progress", "{\"step\":14}").statusCode()).isEqualTo(204);
        assertThat(post("/v1/progress", "14").statusCode()).isEqualTo(400);

        assertThat(loop.call(application::progress)).isEqualTo(2);
        assertThat(inputs).isEmpty();
    }

    @Test
    void killingTheApplicationProcessIsReportedAsAClosedLifeline() throws Exception {
        Process holder = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        Path.of("target/test-classes").toString(),
                        LifelineHolder.class.getName(),
                        Integer.toString(port))
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("held");
        assertThat(nextInput()).isEqualTo(new Input.ApplicationHealthy());

        long killedNanos = System.nanoTime();
        holder.destroyForcibly();
        assertThat(nextInput()).isEqualTo(new Input.ApplicationEnded());
        System.out.println(
                "a killed application was noticed in " + (System.nanoTime() - killedNanos) / 1_000 + " microseconds");
    }

    @Test
    void terminatingPodLeavesOnlyOnceItsApplicationsLifelineCloses() throws Exception {
        assertThat(get("/v1/terminating").statusCode()).isEqualTo(405);
        assertThat(post("/v1/terminating", "now").statusCode()).isEqualTo(400);
        try (Socket socket = open(LifelineHolder.REQUEST)) {
            assertThat(nextInput()).isEqualTo(new Input.ApplicationHealthy());
            assertThat(post("/v1/terminating", "{}").statusCode()).isEqualTo(204);
            assertThat(inputs).isEmpty();
            assertThat(get("/v1/groups").body()).contains("\"leaving\":true");
            socket.close();
            assertThat(nextInput()).isEqualTo(new Input.Leaving("the pod terminates"));
        }
        loop.run(application::terminated);
        assertThat(nextInput()).isEqualTo(new Input.Leaving("the pod terminates"));

        try (Socket another = open(LifelineHolder.REQUEST)) {
            assertThat(nextInput()).isEqualTo(new Input.ApplicationHealthy());
        }
        assertThat(nextInput()).as("the hook is final").isEqualTo(new Input.Leaving("the pod terminates"));
    }

    @Test
    void applicationOfATerminatingPodIsNotNotifiedOfItsRemovalFromTheGroup() throws Exception {
        publish(new Notice.RemovedFromGroup(G, RemovalReason.POD_ENDING));

        assertThat(get("/v1/groups").body()).doesNotContain("removed");
        assertThat(NoticeEventMapper.event(new Notice.RemovedFromGroup(G, RemovalReason.POD_ENDING), List.of()))
                .isEmpty();
    }

    @Test
    void seventeenthLifelineIsRefusedWith429() throws Exception {
        List<Socket> held = new ArrayList<>();
        for (int i = 0; i < LifelineConnections.MAX_HELD; i++) {
            held.add(open(LifelineHolder.REQUEST));
            assertThat(nextInput()).isEqualTo(new Input.ApplicationHealthy());
        }
        assertThat(get("/v1/lifeline").statusCode()).isEqualTo(429);
        for (Socket socket : held) {
            socket.close();
        }
        assertThat(nextInput()).isEqualTo(new Input.ApplicationEnded());
    }

    private Socket open(String request) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    @Test
    void eventStreamBeginsWithASnapshotAndContinuesWithLiveEvents() throws Exception {
        try (Socket socket = open("GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(field(lines, "id: ")).isEqualTo(Long.toString(START_MILLIS << 10));
            assertThat(field(lines, "event: ")).isEqualTo("snapshot");
            assertThat(field(lines, "data: ")).startsWith("{\"self\":");

            publish(new Notice.MemberRefuted(G, SELF));

            assertThat(field(lines, "id: ")).isEqualTo(Long.toString((START_MILLIS << 10) + 1));
            assertThat(field(lines, "event: ")).isEqualTo("member-refuted");
            assertThat(field(lines, "data: "))
                    .isEqualTo("{\"group\":\"team/trainer\",\"epoch\":4,"
                            + "\"member\":{\"id\":\"m0\",\"name\":\"trainer-0\",\"node\":\"node1\"}}");
        }
    }

    @Test
    void eventStreamResumedWithLastEventIdReplaysMissedEventsWithoutASnapshot() throws Exception {
        for (int i = 0; i < 3; i++) {
            publish(new Notice.MemberRefuted(G, SELF));
        }
        try (Socket socket = open("GET /v1/events HTTP/1.1\r\nHost: localhost\r\nLast-Event-ID: "
                + ((START_MILLIS << 10) + 1) + "\r\n\r\n")) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));

            assertThat(field(lines, "id: ")).isEqualTo(Long.toString((START_MILLIS << 10) + 2));
            assertThat(field(lines, "event: ")).isEqualTo("member-refuted");
            assertThat(field(lines, "id: ")).isEqualTo(Long.toString((START_MILLIS << 10) + 3));
        }
    }

    @Test
    void eventSubscriberThatDoesNotReadIsDroppedAndCounted() throws Exception {
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(1_024);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            socket.getOutputStream()
                    .write("GET /v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            BurnCause burn =
                    BurnCause.of(BurnCause.Kind.SIGNAL, java.util.Collections.nCopies(32, SELF), SELF, "x".repeat(256));
            for (int i = 0; i < 20_000 && counts.of(DropReason.SLOW_SUBSCRIBER) == 0; i++) {
                publish(new Notice.FuseBurnt(G, burn, 0));
            }

            assertThat(counts.of(DropReason.SLOW_SUBSCRIBER)).isEqualTo(1);
        }
    }

    @Test
    void memberEventsArePublishedWithoutBuildingAGroupSnapshot() throws Exception {
        for (int i = 0; i < 1_000; i++) {
            publish(new Notice.MemberJoined(G, new MemberId("m" + i)));
        }
        publish(new Notice.MemberSuspected(G, SELF, 1, 5, 8_000));

        assertThat(viewsTaken).hasValue(0);
    }

    private void publish(Notice notice) throws Exception {
        loop.run(() -> api.onNotice(notice, 0));
    }

    private static String field(BufferedReader lines, String prefix) throws IOException {
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.startsWith(prefix)) {
                return line.substring(prefix.length());
            }
        }
        throw new AssertionError("the stream ended before " + prefix);
    }

    @Test
    void progressRequestWithAnInvalidStepIsAcceptedButKeepsTheLastValidStep() throws Exception {
        for (String step : List.of("41230", "-1", "1.5", "\"warm-up\"", "9007199254740992")) {
            assertThat(post("/v1/progress", "{\"step\":" + step + "}").statusCode())
                    .isEqualTo(204);
        }

        assertThat(application.takeStep().map(Sample.Step::number)).hasValue(41_230L);
        assertThat(application.takeStep()).isEmpty();
    }

    @Test
    void commandFailureIsReportedToTheOperatorWithTheLastStep() throws Exception {
        post("/v1/progress", "{\"step\":7}");
        for (String bad :
                List.of("{}", "[]", "{\"epoch\":4,\"exitCode\":256}", "{\"epoch\":4,\"ageMilliseconds\":-1}")) {
            assertThat(post("/v1/groups/trainer/failure", bad).statusCode()).isEqualTo(400);
        }
        post(
                "/v1/groups/trainer/failure",
                "{\"epoch\":4,\"exitCode\":1,\"errorLines\":\"a\\tb\\nc\",\"burntFuse\":true}");

        assertThat(reported).singleElement().satisfies(failure -> {
            assertThat(failure.getGroupEpoch().getGroup()).isEqualTo("team/trainer");
            assertThat(failure.getBurntFuse()).isTrue();
            assertThat(failure.getError())
                    .isEqualTo(CommandError.newBuilder()
                            .setExitCode(1)
                            .addLines("a b")
                            .addLines("c")
                            .setStep(7)
                            .build());
        });
    }

    @Test
    void commandThatFailsBeforeItsFirstStepGetsNoStepOfAnEarlierRun() throws Exception {
        post("/v1/progress", "{\"step\":7}");
        loop.run(() -> application.restarted(new Caller("run", true)));

        post("/v1/groups/trainer/failure", "{\"epoch\":5,\"exitCode\":1}");

        assertThat(reported)
                .singleElement()
                .matches(failure -> !failure.getError().hasStep());
    }

    @Test
    void withheldErrorLinesReachTheOperatorOnlyAsTraits() throws Exception {
        post("/v1/groups/trainer/failure", "{\"epoch\":4,\"withheldLines\":\"secret: out of memory\"}");

        assertThat(reported.toString()).doesNotContain("secret").contains("out_of_memory: true");
    }

    @Test
    void localApiServesTheFirstErrorOnlyOfThePreviousEpoch() throws Exception {
        FirstError.Builder first = FirstError.newBuilder()
                .setPodName("trainer-2")
                .setError(CommandError.newBuilder().setExitCode(1).addLines("a").addLines("b"))
                .setRepeats(1);
        loop.eventLoop()
                .submit(() -> failures.put(G.group(), first.setEpoch(2).build()))
                .sync();
        assertThat(get("/v1/groups/trainer/first-error").statusCode()).isEqualTo(404);

        loop.eventLoop()
                .submit(() -> failures.put(G.group(), first.setEpoch(3).build()))
                .sync();
        assertThat(get("/v1/groups/trainer/first-error").body().replace('"', '\''))
                .contains(
                        "{'epoch':3,'pod':'trainer-2','exitCode':1,'errorLines':'a\\nb','repeats':1,'givenUp':false}");
    }

    @Test
    void localApiShowsAHangWithItsDiagnosis() throws Exception {
        post("/v1/diagnosis", "{\"errorLines\":\"a\\tb\\nc\"}");
        Hang hang = new Hang(42_040, List.of(SELF), "why", ((Input.HangDiagnosed) nextInput()).diagnosis());
        views.replaceAll(
                view -> view.with(new Progress(Progress.State.MEMBER_HANGS, OptionalLong.of(7), Optional.of(hang))));

        assertThat(get("/v1/groups/trainer").body().replace('"', '\''))
                .contains(
                        "'step':7,'hang':{'seconds':42.0,'members':[{'id':'m0','name':'trainer-0','node':'node1'}],'because':'why','errorLines':'a b\\nc'}");
    }

    @Test
    void reportAboutRanksMayBeLongAndABadOneChangesNothing() throws Exception {
        String report = "{\"processes\":[{\"worldSize\":2}]}";
        assertThat(post("/v1/ranks", report + " ".repeat(30_000)).statusCode()).isEqualTo(204);
        assertThat(post("/v1/ranks", "{\"processes\":7}").statusCode()).isEqualTo(400);
        assertThat(post("/v1/ranks", report + " ".repeat(33_000)).statusCode()).isEqualTo(413);

        assertThat(application.ranks().worldSize()).isEqualTo(2);
    }
}
