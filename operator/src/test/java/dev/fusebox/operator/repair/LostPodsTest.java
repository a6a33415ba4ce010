package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.SupervisedJob;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RepairHistory;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whether pod 1 of a job of three is lost, and which doubt keeps it. The cluster has eight nodes. */
class LostPodsTest {
    private static final int NODES = 8;
    private static final long LEASE_NANOS = Duration.ofSeconds(40).toNanos();

    private final SupervisedJob job = new SupervisedJob();
    private final ClusterFacts facts = new ClusterFacts();
    private final PeerSilence silence = new PeerSilence();
    private final Set<Integer> silentNodes = new HashSet<>();

    @BeforeEach
    void renewAllLeases() {
        for (int number = 0; number < NODES; number++) {
            facts.node(node(number, NodeFact.Closure.NONE));
        }
        assertThat(findingAfter(2)).isEmpty();
    }

    /** The digits are the numbers of pods and nodes. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # situation                   | no peers | no operator | silent nodes | seconds | ground | doubt
            it has only lost the operator | ''  | 1   | ''    | 60 |             |
            it has only lost its kubelet  | ''  | ''  | 1     | 60 |             |
            another pod is frozen         | 2   | 2   | ''    | 60 |             |
            it has just been cut off      | 1   | ''  | ''    | 25 | NO_ANSWER   | PEERS_NOT_STABLE
            it stays cut off              | 1   | ''  | ''    | 35 | NO_ANSWER   |
            it is frozen                  | 1   | 1   | ''    | 60 | NO_ANSWER   |
            no pod reaches another        | 012 | ''  | ''    | 60 | NO_ANSWER   | SHARED_CAUSE
            most agents are silent        | 12  | 12  | ''    | 60 | NO_ANSWER   |
            its node is lost              | 1   | 1   | 1     | 60 | SILENT_NODE |
            most nodes are lost           | 1   | 1   | 13456 | 60 | SILENT_NODE |
            most nodes and agents are     | 12  | 12  | 12345 | 60 | SILENT_NODE |
            the job is lost after a burn  | 1   | 012 | 012   | 60 | SILENT_NODE |
            the job may work on an island | ''  | 012 | 012   | 60 |             |
            """)
    void podIsLostBeyondDoubtOnlyIfItCannotBeWorking(
            String situation,
            String withoutPeers,
            String withoutOperator,
            String nodes,
            int seconds,
            @Nullable Ground ground,
            @Nullable Reason doubt) {
        numbers(withoutPeers).forEach(job::cutFromPeers);
        job.runOneSecond();
        numbers(withoutOperator).forEach(job::cutFromOperator);
        silentNodes.addAll(numbers(nodes));

        Optional<Removal> found = findingAfter(seconds);

        assertThat(found.map(Removal::ground)).as(situation).isEqualTo(Optional.ofNullable(ground));
        assertThat(found.map(Removal::doubts).orElse(List.of()))
                .isEqualTo(Stream.ofNullable(doubt).toList());
    }

    @Test
    void podThatKubernetesEvictsFromAnIslandStaysBecauseTheJobMayStillWork() {
        SupervisedJob.PODS.forEach(job::cutFromOperator);
        silentNodes.addAll(SupervisedJob.PODS);
        assertThat(findingAfter(300)).isEmpty();

        job.evict(1, 30);

        assertThat(findingAfter(60).orElseThrow().doubts()).contains(Reason.OPERATOR_MAY_BE_CUT_OFF);
    }

    @Test
    void cutOffPodThatAccusesAllOthersIsLost() {
        job.cutFromPeersAndAccuseThem(1);

        assertThat(findingAfter(40).orElseThrow().doubts()).isEmpty();
    }

    @Test
    void podOfASilentJobIsLostBeyondDoubtOnceItsMachineIsOff() {
        SupervisedJob.PODS.forEach(job::cutFromOperator);
        silentNodes.addAll(SupervisedJob.PODS);
        facts.node(node(1, NodeFact.Closure.POWERED_OFF));

        assertThat(findingAfter(60).orElseThrow().doubts()).isEmpty();
    }

    @Test
    void evictedPodThatTheOperatorHearsKeepsItsTimeToSave() {
        silentNodes.add(1);
        job.evict(1, 120);

        assertThat(findingAfter(110).orElseThrow().doubts()).containsExactly(Reason.WITHIN_FENCE_TIME);

        job.cutFromOperator(1);
        assertThat(findingAfter(20).orElseThrow().doubts()).isEmpty();
    }

    private Optional<Removal> findingAfter(int seconds) {
        for (int second = 0; second < seconds; second++) {
            job.runOneSecond();
            for (int number = 0; number < NODES; number++) {
                if (!silentNodes.contains(number)) {
                    facts.leases()
                            .onLease(
                                    "node" + number,
                                    job.now().wall().toString(),
                                    LEASE_NANOS,
                                    job.now().nanos());
                }
            }
            silence.update(job.group().state(), job.pods(), cluster());
        }
        return new LostPods(
                        job.group(),
                        job.pods(),
                        silence,
                        RepairHistory.empty(job.group().spec()),
                        cluster())
                .find(job.pods().get(1), Optional.empty());
    }

    private ClusterView cluster() {
        return ClusterView.of(
                facts,
                job.agentStates(),
                Stream.of(job.group().state()),
                Grants.DEFAULT,
                new BadNodes(),
                false,
                job.now());
    }

    private static List<Integer> numbers(String digits) {
        return digits.chars().mapToObj(Character::getNumericValue).toList();
    }

    private static NodeFact node(int number, NodeFact.Closure closure) {
        String name = "node" + number;
        return new NodeFact(
                name, name, "", ConditionStatus.TRUE, false, false, false, false, false, "", "", Set.of(), closure);
    }
}
