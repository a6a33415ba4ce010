package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.trial.Observation;
import dev.fusebox.harness.trial.Outcome;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each fault of the demo, a few times: every survivor is told exactly once, and the group is whole again. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class NotificationIT {
    private static final int MEMBERS = 6;
    private static final int RUNS = 2;
    /** Far above the goal, which the demo measures on a quiet machine: what a notice may never exceed on a busy one. */
    private static final long PROMISED_MILLIS = 4000;

    private final TestGroup group;
    private int turn;

    NotificationIT(ClusterFixture ground) {
        this.group = new TestGroup(ground, "e2e-notices", MEMBERS);
    }

    static Stream<Arguments> faults() {
        return FaultKind.breaking().stream()
                .flatMap(fault -> IntStream.rangeClosed(1, RUNS).mapToObj(run -> Arguments.of(fault, run)));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void everySurvivorIsToldOnce(FaultKind fault, int run) {
        Trial trial = group.trial();
        TrialSetup scene = trial.prepare(fault, MEMBERS, turn++, group.ground.site().operatorNode());
        FaultTime effect = trial.inject(scene);
        try {
            trial.hold(effect);
        } finally {
            trial.heal(scene);
        }
        Observation seen = trial.collect(scene, effect, run);
        Outcome outcome = trial.restore(scene, effect, seen).outcome();

        System.out.println(fault.word() + ": " + outcome.line() + (outcome.hadOwnStall() ? " (an agent stalled)" : ""));
        assertThat(outcome.survivors()).hasSize(fault.victimSurvives() ? MEMBERS : MEMBERS - 1);
        assertThat(outcome.survivors())
                .allSatisfy(survivor -> assertThat(survivor.notices()).isEqualTo(1));
        assertThat(outcome.statusMillis()).isPresent();
        if (!outcome.hadOwnStall()) {
            assertThat(outcome.millis()).allSatisfy(millis -> assertThat(millis).isLessThan(PROMISED_MILLIS));
        }
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
