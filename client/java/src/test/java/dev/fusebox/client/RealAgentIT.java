package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.fusebox.client.AgentException.Reason;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the client against real agents. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RealAgentIT {
    @BeforeEach
    void agentsAreBuilt() {
        assumeTrue(RealAgents.areBuilt(), "the agent is not built: mvn -pl agent -am package");
    }

    @Test
    void lifelineClosedWithoutALeaveBurnsTheFuseOfTwoRealAgents() throws Exception {
        try (RealAgents agents = new RealAgents()) {
            Agent a = awaitAgent(agents, "a");
            Agent b = awaitAgent(agents, "b");
            Group group = a.await("pair");
            assertThat(group.members()).extracting(Member::id).containsExactly("a", "b");
            assertThat(group.rank()).isZero();
            assertThat(b.await("lab/pair", 1, Duration.ofSeconds(30)).rank()).isEqualTo(1);
            assertThat(a.groups()).extracting(Group::name).containsExactly("lab/pair");
            a.progress();
            assertThatExceptionOfType(AgentException.class)
                    .isThrownBy(() -> a.group("nobody"))
                    .withMessage("no group \"nobody\": this pod is in lab/pair")
                    .matches(no -> no.reason() == Reason.NO_SUCH_GROUP);
            assertThatExceptionOfType(AgentException.class)
                    .isThrownBy(() -> a.await("pair", 2, Duration.ofMillis(200)))
                    .withMessageEndingWith("it is Intact in epoch 1")
                    .matches(no -> no.reason() == Reason.NOT_WHOLE);

            try (Events events = a.events(new Connections())) {
                assertThat(events.next().name()).isEqualTo("snapshot");
                b.lifeline().close();
                Event burn = awaitEvent(events, "fuse-burnt");
                assertThat(burn.data().field("cause").field("subjects").items())
                        .extracting(member -> member.field("id").text())
                        .containsExactly("b");
                Cause cause = burn.cause().orElseThrow();
                assertThat(cause.reason()).isEqualTo("ApplicationFailed");
                assertThat(cause.members()).extracting(MemberName::id).containsExactly("b");
            }
        }
    }

    @Test
    void leaveBeforeClosingTheLifelineKeepsTheFuseIntact() throws Exception {
        try (RealAgents agents = new RealAgents()) {
            Agent a = awaitAgent(agents, "a");
            Agent b = awaitAgent(agents, "b");
            a.await("pair");
            b.await("pair");
            try (Events events = a.events(new Connections())) {
                try (Lifeline held = b.lifeline()) {
                    b.leave("done");
                }
                assertThat(awaitEvent(events, "member-left")
                                .data()
                                .field("member")
                                .field("id")
                                .text())
                        .isEqualTo("b");
                assertThat(a.group("pair").fuse()).isEqualTo("Intact");
            }
        }
    }

    @Test
    void clientReceivesABurnThatHappenedWhileItsAgentWasDown() throws Exception {
        try (RealAgents agents = new RealAgents()) {
            Agent a = awaitAgent(agents, "a");
            Agent b = awaitAgent(agents, "b");
            a.await("pair");
            b.await("pair");
            try (Events events = a.events(new Connections())) {
                assertThat(awaitEvent(events, "fuse-intact").late()).isTrue();
                agents.kill("a");
                assertThat(b.signal("pair", "enough").fuse()).isEqualTo("Burnt");
                agents.start("a");
                assertThat(awaitEvent(events, "fuse-burnt").epoch()).isEqualTo(1);
            }
        }
    }

    private static Event awaitEvent(Events events, String name) throws Exception {
        Event event = events.next();
        while (!event.name().equals(name)) {
            event = events.next();
        }
        return event;
    }

    /** Waits until a newly started agent answers, and returns a client for it. */
    private static Agent awaitAgent(RealAgents agents, String id) throws Exception {
        while (true) {
            try (Events started = agents.beside(id).events(new Connections())) {
                return agents.beside(id);
            } catch (AgentException notYet) {
                // The test's own timeout ends this.
            }
        }
    }
}
