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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Injects each fault of the demo: every survivor is notified exactly once, and the group recovers. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class NotificationIT {
    private static final int MEMBERS = 6;
    private static final int RUNS = 2;
    /** Far above the goal that the demo measures, but an overloaded machine can still exceed it. */
    private static final long PROMISED_MILLIS = 4000;

    private final TestGroup group;

    NotificationIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-notices", MEMBERS, TestGroup::defaultDetection);
    }

    static Stream<Arguments> faults() {
        return FaultKind.breaking().stream()
                .flatMap(fault -> IntStream.rangeClosed(1, RUNS).mapToObj(run -> Arguments.of(fault, run)));
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.harness.cluster.FaultKind#breaking")
    void everySurvivorIsNotifiedExactlyOnceOfEachKindOfFault(FaultKind fault) {
        assertNotifiedOnce(fault, 1);
    }

    @Tag("long")
    @Tag("measurement")
    @ParameterizedTest
    @MethodSource("faults")
    void everySurvivorIsNotifiedWithinFourSecondsUnlessAnAgentStalled(FaultKind fault, int run) {
        Outcome outcome = assertNotifiedOnce(fault, run);

        if (!outcome.hadOwnStall()) {
            assertThat(outcome.millis()).allSatisfy(millis -> assertThat(millis).isLessThan(PROMISED_MILLIS));
        }
    }

    private Outcome assertNotifiedOnce(FaultKind fault, int run) {
        // Each case has another victim, so that no pod's earlier fault extends its timeout.
        int turn = FaultKind.breaking().indexOf(fault) * RUNS + run - 1;
        Trial trial = group.trial();
        TrialSetup setup =
                trial.prepare(fault, MEMBERS, turn, group.fixture.access().operatorNode());
        FaultTime injected = trial.inject(setup);
        try {
            trial.holdUntilBurnt(setup, injected);
        } finally {
            trial.heal(setup);
        }
        Observation seen = trial.collect(setup, injected, run);
        Outcome outcome = trial.restore(setup, injected, seen).outcome();

        System.out.println(fault.word() + ": " + outcome.line() + (outcome.hadOwnStall() ? " (an agent stalled)" : ""));
        assertThat(outcome.survivors()).hasSize(fault.victimSurvives() ? MEMBERS : MEMBERS - 1);
        assertThat(outcome.survivors())
                .allSatisfy(survivor -> assertThat(survivor.notices()).isEqualTo(1));
        assertThat(outcome.statusMillis()).isPresent();
        return outcome;
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
