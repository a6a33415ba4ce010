package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseRuleTest {
    private static boolean allows(int wellSeconds, int relapses, Consumer<Scene> change) {
        Scene scene = new Scene();
        change.accept(scene);
        return new ReleaseRule(wellSeconds, relapses, false).allows(scene.nodeFact(), scene.policy.policy());
    }

    @ParameterizedTest
    @CsvSource({"0, 30", "1, 60", "6, 1920", "7, 1920"})
    void eachRelapseOfANodeDoublesItsReleaseDelayUpToACap(int relapses, int seconds) {
        assertThat(allows(seconds - 1, relapses, Scene::held)).isFalse();
        assertThat(allows(seconds, relapses, Scene::held)).isTrue();
    }

    @Test
    void faultyUnreadyExcludedOrMaintainedNodeIsNotReleased() {
        assertThat(List.<Consumer<Scene>>of(
                        Scene::faulty,
                        s -> s.nodeReady = ConditionStatus.UNKNOWN,
                        s -> s.maintenance = true,
                        s -> s.nodeExcluded = true))
                .noneMatch(change -> allows(30, 0, change));
    }
}
