package dev.fusebox.operator.repair.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.Scheduling;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.BadNodes;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.ReplacementSituation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pod "own" is to be replaced on a live node. All pods were created at the time 0. */
class ReplicaTurnsTest {
    private final ReplicaTurns turns = new ReplicaTurns();
    private final ClusterFacts facts = new ClusterFacts();
    private final GroupSpec spec =
            new TestingSpec().type(GroupType.MODEL_REPLICA).spec();
    private final PodFact own =
            loading("own", "llm").labels(Map.of("app", "cart")).fact();

    private static TestingPod loading(String uid, String server) {
        return new TestingPod(uid)
                .labels(Map.of("app", "another replica"))
                .owner(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", server, uid))
                .scheduling(new Scheduling(
                        Set.of(), false, List.of(), Map.of(), Optional.of(Instant.EPOCH), Optional.empty(), false))
                .command(CommandFact.PLAIN.with(RunRules.ofRecreatedPod(Placement.FREE)));
    }

    private static TestingPod loaded(boolean ready) {
        Optional<Duration> untilReady = Optional.of(Duration.ofSeconds(20)).filter(_ -> ready);
        ContainerStart start =
                new ContainerStart(ContainerStart.Stage.STARTED, Optional.empty(), 0, false, ready, !ready, untilReady);
        return loading("other", "llm")
                .containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", false, false, start));
    }

    private static Removal removal(Ground ground) {
        return new Removal(ground, new RemovalId(RemovalId.Kind.REPLACE, 1, "r", 1), List.of());
    }

    private ClusterView at(int seconds) {
        Moment now = new Moment(Duration.ofSeconds(seconds).toNanos(), Instant.ofEpochSecond(seconds), true, 0);
        return ClusterView.of(facts, new AgentStates(), Stream.empty(), Grants.DEFAULT, new BadNodes(), false, now);
    }

    private boolean waitsAt(int seconds) {
        return turns.delays(spec, own, removal(Ground.NO_ANSWER), at(seconds));
    }

    @Test
    void replicaWaitsWhileAnotherEndsIsRecreatedAndLoads() {
        CommandFact.Deletion deletion = new CommandFact.Deletion(Instant.ofEpochSecond(30), 30);
        facts.pod(loaded(true)
                .command(new CommandFact(false, true, false, Optional.of(deletion)))
                .fact());
        assertThat(waitsAt(20)).isTrue();
        facts.podGone("other");
        assertThat(waitsAt(29)).isTrue();
        facts.pod(loading("other", "llm").fact());
        assertThat(waitsAt(600)).isTrue();
        facts.pod(loaded(true).fact());
        assertThat(waitsAt(610)).isFalse();
    }

    @Test
    void replicaWaitsForAnEvictionThatTheWatchDoesNotShowYet() {
        ClusterView view = at(0);
        PodFact other = loaded(false).fact();
        turns.attempted(
                new ReplacementSituation(
                        false,
                        false,
                        1,
                        removal(Ground.NO_ANSWER),
                        view.figures(),
                        spec,
                        Optional.empty(),
                        other,
                        Optional.empty(),
                        Instant.EPOCH),
                view.now());

        assertThat(waitsAt(9)).isTrue();
        assertThat(waitsAt(10)).isFalse();
    }

    @Test
    void replicaThatIsHeldOutTooDelaysNothingNorDoesAnotherServerOrTheOwnReplica() {
        facts.pod(loaded(false).fact());
        facts.pod(loading("stranger", "another server").fact());
        facts.pod(own);

        assertThat(waitsAt(0)).isFalse();
    }

    @Test
    void replicaThatNeverLoadsDelaysForAnHour() {
        facts.pod(loading("other", "llm").fact());

        assertThat(waitsAt(3_590)).isTrue();
        assertThat(waitsAt(3_600)).isFalse();
    }

    @Test
    void podOnALostNodeDoesNotWait() {
        facts.pod(loading("other", "llm").fact());

        assertThat(turns.delays(spec, own, removal(Ground.SILENT_NODE), at(0))).isFalse();
    }
}
