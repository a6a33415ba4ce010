package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @Test
    void clientResumesABrokenEventStreamAfterTheLastCompleteEvent() throws Exception {
        try (TestingAgent agent = new TestingAgent(
                        TestingAgent.stream(event(7, "fuse-intact", 3), "id: 8\nevent: fuse-burnt\nda"),
                        TestingAgent.stream(event(8, "fuse-burnt", 3)));
                Events events = agent.client().events(new Connections())) {
            assertThat(next(events)).isEqualTo("fuse-intact g 3");
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/events");
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/events behind 7");
        }
    }

    @Test
    void burnMissedWhileDisconnectedIsDeliveredOnceAsALateEvent() throws Exception {
        try (TestingAgent agent = new TestingAgent(
                        TestingAgent.stream(snapshot(1, group("g", 3, "Intact"), group("h", 1, "Forming"))),
                        TestingAgent.stream(snapshot(2, group("g", 3, "Burnt"), group("h", 1, "Intact"))),
                        TestingAgent.stream(snapshot(3, group("g", 3, "Burnt")), event(4, "fuse-intact", 4)));
                Events events = agent.client().events(new Connections())) {
            assertThat(next(events)).isEqualTo("snapshot g 3");
            assertThat(next(events)).isEqualTo("fuse-intact g 3 late");
            assertThat(next(events)).isEqualTo("snapshot h 1");
            assertThat(next(events)).isEqualTo("snapshot g 3");
            assertThat(next(events)).isEqualTo("fuse-burnt g 3 late");
            assertThat(next(events)).isEqualTo("snapshot h 1");
            assertThat(next(events)).isEqualTo("fuse-intact h 1 late");
            assertThat(next(events)).isEqualTo("snapshot g 3");
            assertThat(next(events)).isEqualTo("fuse-intact g 4");
        }
    }

    @Test
    void clientDeliversBothEventsWhenTheAgentSendsABurnTwice() throws Exception {
        try (TestingAgent agent =
                        new TestingAgent(TestingAgent.stream(event(1, "fuse-burnt", 3), event(2, "fuse-burnt", 3)));
                Events events = agent.client().events(new Connections())) {
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
        }
    }

    @Test
    void malformedEventThrowsAndTheNextEventIsStillDelivered() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.stream(
                        event(1, "fuse-intact", 3),
                        "event: fuse-burnt\ndata: {\"group\":\n\n",
                        event(2, "fuse-burnt", 3)));
                Events events = agent.client().events(new Connections())) {
            assertThat(next(events)).isEqualTo("fuse-intact g 3");
            assertThatExceptionOfType(AgentException.class)
                    .isThrownBy(events::next)
                    .withMessage("malformed fuse-burnt not JSON: expected more at character 9");
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
        }
    }

    @Test
    void interruptEndsTheWaitForAnEventAndTheStreamResumesAfterwards() throws Exception {
        try (TestingAgent agent = new TestingAgent(
                        TestingAgent.held(TestingAgent.stream(event(1, "fuse-intact", 3))),
                        TestingAgent.stream(event(2, "fuse-burnt", 3)));
                Events events = agent.client().events(new Connections())) {
            events.next();
            FutureTask<Event> waiting = new FutureTask<>(events::next);
            Thread.ofPlatform().daemon().start(waiting).interrupt();

            assertThatExceptionOfType(ExecutionException.class)
                    .isThrownBy(() -> waiting.get(30, TimeUnit.SECONDS))
                    .withCauseInstanceOf(InterruptedException.class);
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
        }
    }

    @Test
    void missedGroupRemovalIsDeliveredOnceAndARecreatedGroupStartsOver() throws Exception {
        String removed = "event: snapshot\ndata: {\"groups\":[],\"removed\":[{\"group\":\"g\",\"epoch\":3}]}\n\n";
        try (TestingAgent agent = new TestingAgent(TestingAgent.stream(
                        event(1, "fuse-burnt", 3), removed, removed, snapshot(2, group("g", 1, "Burnt"))));
                Events events = agent.client().events(new Connections())) {
            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
            assertThat(next(events)).isEqualTo("group-removed g 3 late");
            assertThat(next(events)).isEqualTo("snapshot g 1");
            assertThat(next(events)).isEqualTo("fuse-burnt g 1 late");
        }
    }

    @Test
    void pollThatTimesOutInTheMiddleOfAnEventKeepsTheConnectionAndTheEvent() throws Exception {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        TestingAgent.Script script = out -> {
            TestingAgent.text("HTTP/1.1 200 OK\r\n\r\n" + event(1, "fuse-intact", 3) + "event: fuse-bu")
                    .answer(out);
            released.join();
            TestingAgent.text("rnt\ndata: {\"group\":\"g\",\"epoch\":3}\n\n" + event(3, "fuse-intact", 4))
                    .answer(out);
        };
        try (TestingAgent agent = new TestingAgent(TestingAgent.held(script));
                Events events = agent.client().events(new Connections())) {
            assertThat(events.poll(Duration.ZERO)).map(Event::name).contains("fuse-intact");
            assertThat(events.poll(Duration.ZERO)).isEmpty();
            assertThat(events.poll(Duration.ofMillis(1))).isEmpty();

            released.complete(true);

            assertThat(next(events)).isEqualTo("fuse-burnt g 3");
            assertThat(events.poll(LONG)).map(Event::epoch).contains(4L);
        }
    }

    @Test
    void pollThrowsOnceForAMalformedEventAndThenDeliversTheNext() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.stream(
                        event(1, "fuse-intact", 3), "event: fuse-burnt\ndata: {\n\n", event(2, "fuse-burnt", 3)));
                Events events = agent.client().events(new Connections())) {
            events.next();

            assertThatExceptionOfType(AgentException.class)
                    .isThrownBy(() -> events.poll(LONG))
                    .withMessageStartingWith("malformed fuse-burnt");
            assertThat(events.poll(LONG)).map(Event::name).contains("fuse-burnt");
        }
    }

    @Test
    void closingTheEventStreamEndsAPendingPollsConnection() throws Exception {
        try (TestingAgent agent =
                new TestingAgent(TestingAgent.held(TestingAgent.stream(event(1, "fuse-intact", 3))))) {
            Events events = agent.client().events(new Connections());
            events.next();
            assertThat(events.poll(Duration.ZERO)).isEmpty();

            events.close();

            assertThatIllegalStateException()
                    .isThrownBy(() -> events.poll(LONG))
                    .withMessage("closed");
            agent.awaitClosed();
        }
    }

    private static String next(Events events) throws Exception {
        Event event = events.next();
        return event.name() + " " + event.group() + " " + event.epoch() + (event.late() ? " late" : "");
    }

    private static String event(long id, String name, long epoch) {
        return "id: " + id + "\nevent: " + name + "\ndata: {\"group\":\"g\",\"epoch\":" + epoch + "}\n\n";
    }

    private static String snapshot(long id, String... groups) {
        return "id: " + id + "\nevent: snapshot\ndata: {\"groups\":[" + String.join(",", groups) + "]}\n\n";
    }

    private static String group(String name, long epoch, String fuse) {
        return "{\"group\":\"" + name + "\",\"epoch\":" + epoch + ",\"fuse\":\"" + fuse + "\"}";
    }
}
