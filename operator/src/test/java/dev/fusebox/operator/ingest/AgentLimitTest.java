package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.Refusal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A gateway with four places, which the agents a to d have taken. */
@Timeout(value = 120, unit = TimeUnit.SECONDS)
class AgentLimitTest implements AgentAttachGate {
    private final RecordingListener listener = new RecordingListener();
    private final List<FakeAgent> agents = new ArrayList<>();
    private final AgentGateway gateway;
    private volatile Map<String, String> needed = Map.of();

    AgentLimitTest() throws IOException, InterruptedException {
        gateway = new AgentGateway(
                0, TransportCredentials.insecure(), listener, this, (uid, why) -> {}, uid -> {}, List.of(), () -> 0);
        for (String uid : List.of("a", "b", "c", "d")) {
            assertThat(attach(uid)).isEqualTo("attached " + uid);
        }
    }

    @Override
    public Optional<Refusal> refusal() {
        return Optional.empty();
    }

    @Override
    public Map<String, String> neededAgents() {
        return needed;
    }

    @Override
    public int maxAgents() {
        return 4;
    }

    @AfterEach
    void stop() {
        agents.forEach(FakeAgent::close);
        gateway.close();
    }

    /** Returns what the hub hears first. */
    private String attach(String uid) throws InterruptedException {
        agents.add(new FakeAgent(gateway.port(), true).send(FakeAgent.hello(uid)));
        return listener.next();
    }

    @Test
    void agentOfAJobTakesThePlaceOfAnIdleOneWhichIsToldToTryAgain() throws InterruptedException {
        needed = Map.of("a", "big/1", "c", "big/1", "d", "big/1", "new", "ml/train");
        assertThat(attach("new")).isEqualTo("detached b");
        assertThat(listener.next()).isEqualTo("attached new");
        assertThat(agents.get(1).hears().hasRefusal()).isTrue();
        assertThat(attach("b")).isEqualTo("refused b at 4");
    }

    @Test
    void idleAgentDisplacesNoOther() throws InterruptedException {
        assertThat(attach("idle")).isEqualTo("refused idle at 4");
    }

    @Test
    void namespaceWithGroupsOnAllPlacesGivesUpHalfOfThemGroupByGroup() throws InterruptedException {
        needed = Map.of("a", "big/2", "b", "big/1", "c", "big/2", "d", "big/1", "x", "ml/t", "y", "ml/t", "z", "ml/t");
        List<String> heard = List.of(attach("x"), listener.next(), attach("y"), listener.next());
        assertThat(heard).containsExactlyInAnyOrder("detached b", "attached x", "detached d", "attached y");
        assertThat(attach("z")).isEqualTo("refused z at 4");
        needed = new HashMap<>(needed);
        assertThat(attach("b")).isEqualTo("refused b at 4");
    }

    @Test
    void namespaceDoesNotDisplaceTheMembersOfItsOwnGroups() throws InterruptedException {
        needed = Map.of("a", "big/1", "b", "big/1", "c", "big/1", "d", "big/1", "new", "big/2");
        assertThat(attach("new")).isEqualTo("refused new at 4");
    }

    @Test
    void membersKeepTheirPlacesWhileNoNamespaceHasMoreThanHalf() throws InterruptedException {
        needed = Map.of("a", "one/1", "b", "one/1", "c", "two/1", "d", "two/1", "new", "ml/train");
        assertThat(attach("new")).isEqualTo("refused new at 4");
    }
}
