package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.KnownFault;
import dev.fusebox.world.service.referee.Violation;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code -Dfusebox.world.services=FIRST-LAST} chooses other seeds. A single seed is printed with its timelines. */
class ServiceSeedsTest {
    @Test
    void sampleOfServicesBreaksNoRule() {
        assertThat(ServiceSeeds.run(System.getProperty("fusebox.world.services", "0-9")))
                .as("the failed seeds")
                .isEmpty();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "20284, its agent restarts during the patience",
        "20372, another member comes back from a crash",
        "20448, the leader is lost as another member turns slow",
        "30234, its agent restarts and the leader is lost",
        "40374, the only well member was unreachable for a moment"
    })
    void hungMemberIsRepairedInTime(int seed, String although) {
        assertThat(violationsOfBasicStory(seed)).as(although).isEmpty();
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({
        "40431, a StatefulSet wants a pod back that cannot terminate",
        "50136, a single replica loses its node before a change of leader",
        "60148, a hung member is evicted after a restart of its agent",
        "60947, a StatefulSet shrinks while its first pod terminates on a lost node",
        "62959, a drain comes right after the loss of a node"
    })
    void groupIsNotReadyAfterAFailure(int seed, String when) {
        assertThat(violationsOfBasicStory(seed)).as(when).isEmpty();
    }

    @Test
    void slowMemberStaysWhileAnotherHasStartedButHasNoCheckYet() {
        assertThat(violationsOfBasicStory(62162)).isEmpty();
    }

    @Test
    void blockedCordonStallsNoGroupThatHasLeftTheNode() {
        assertThat(violationsOfBasicStory(60866)).isEmpty();
    }

    @Test
    @Tag("long")
    void manyServicesBreakNoRuleButForKnownFaults() {
        List<Integer> failed = ServiceSeeds.run("10-299");

        new ExpectedFailures<>(
                        Map.of(68, KnownFault.SUCCESSOR_HAS_NO_NETWORK, 179, KnownFault.KILLED_AGENT_MAKES_POD_UNREADY))
                .judge(IntStream.rangeClosed(10, 299).boxed().toList(), seed -> seed, seed -> !failed.contains(seed));
    }

    private static List<Violation> violationsOfBasicStory(int seed) {
        return Outcome.of(Story.drawBasic(seed), timelines -> {}).violations();
    }
}
