package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RepairHistoryTest {
    private final Scene scene = new Scene();

    private RepairHistory current(String resume) {
        return scene.history.orElseThrow().current(scene.spec.manual(resume).spec(), Scene.NOW);
    }

    @Test
    void lastAllowedRepairExhaustsTheBudgetUntilANewResumeToken() {
        scene.policy.maxActions(2);
        scene.history = Optional.of(current("first"));
        scene.acted("a", 9_001);
        assertThat(current("first").exhausted()).isFalse();
        scene.acted("b", 9_000);
        assertThat(List.of("first", "", "second"))
                .map(resume -> current(resume).isSpent(scene.policy.policy(), Scene.NOW))
                .containsExactly(true, true, false);
    }

    @Test
    void evictionAfterACordonIsRecordedOnceAndUsesNoBudget() {
        scene.policy.maxActions(2);
        Situation eviction = scene.cordoned(20).situation();
        RepairHistory.Entry step = eviction.missingEntry(current("")).orElseThrow();
        RepairHistory both = current("").with(step, scene.policy.policy());

        assertThat(both.actions()).extracting(RepairHistory.Entry::action).containsExactly("Evict", "Cordon");
        assertThat(both.isSpent(scene.policy.policy(), Scene.NOW)).isFalse();
        assertThat(both.containsStepOf(eviction.id(), Scene.NOW.plusSeconds(599)))
                .isTrue();
        assertThat(eviction.missingEntry(both)).isEmpty();
        assertThat(scene.stuck().situation().missingEntry(both)).isEmpty();
    }

    @Test
    void lateStepOfARepairLeavesTheBudgetExhausted() {
        scene.policy.maxActions(1);
        RepairHistory.Entry step =
                scene.cordoned(4_000).situation().missingEntry(current("")).orElseThrow();

        assertThat(current("").with(step, scene.policy.policy()).exhausted()).isTrue();
    }

    @Test
    void repairHistoryDropsOldEntriesAndClampsFutureOnesToNow() {
        scene.acted("old", 4_000).acted("recent", 100).acted("future", -100);
        assertThat(current("").actions())
                .extracting(RepairHistory.Entry::at)
                .containsExactly(Scene.NOW, Scene.NOW.minusSeconds(100));
    }
}
