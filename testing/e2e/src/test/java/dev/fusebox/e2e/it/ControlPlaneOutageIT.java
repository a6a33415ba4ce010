package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.trial.Outcome;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Neither API server nor operator is in the way of a notice, nor the API server in that of a new start; the status catches up. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.OUTAGES + 1)
class ControlPlaneOutageIT {
    private static final int MEMBERS = 6;
    private static final long PROMISED_MILLIS = 4000;
    private static final int LOG_SECONDS = 600;
    /** Three times what a pod's containers take to be started anew, and the group to form. */
    private static final Duration OUTAGE = Duration.ofSeconds(25);
    /** When it is back the API server tells of restarts that are long over. */
    private static final Duration LATE_NEWS = Duration.ofSeconds(15);

    private final TestGroup group;

    ControlPlaneOutageIT(ClusterFixture ground) {
        this.group = new TestGroup(ground, "e2e-outage", MEMBERS);
    }

    @Test
    void withoutApiServerAndOperatorEverySurvivorIsToldAndTheStatusCatchesUp() {
        Trial trial = group.trial();
        TrialSetup scene = trial.prepare(FaultKind.KILL, MEMBERS, 1, "");
        String operator = group.ground.site().operatorPod();
        FaultTime effect;
        try {
            group.ground.cluster().stopApi();
            group.ground.cluster().kill(new Target.Pod(Chart.NAMESPACE, operator));
            effect = trial.inject(scene);
            trial.hold(effect);
        } finally {
            group.ground.cluster().startApi();
        }

        Outcome told = trial.collect(scene, effect, 1).outcome();
        System.out.println("API server stopped, operator killed: " + told.line());
        assertThat(told.survivors()).hasSize(MEMBERS - 1).allSatisfy(survivor -> assertThat(survivor.notices())
                .isEqualTo(1));
        assertThat(told.millis()).allSatisfy(millis -> assertThat(millis).isLessThan(PROMISED_MILLIS));

        GroupState caughtUp = group.watch.await(
                "caught up",
                state -> state.incidents().stream().anyMatch(incident -> incident.epoch() == scene.epoch()),
                TestGroup.PATIENCE);
        assertThat(caughtUp.incidents())
                .filteredOn(incident -> incident.epoch() == scene.epoch())
                .singleElement()
                .satisfies(incident ->
                        assertThat(incident.cause()).contains(scene.victim().name()));
        Outcome complete =
                trial.restore(scene, effect, trial.collect(scene, effect, 1)).outcome();
        assertThat(complete.survivors())
                .allSatisfy(survivor -> assertThat(survivor.notices()).isEqualTo(1));
    }

    @Test
    void withEveryMemberBackTheNextEpochBeginsWithoutTheApiServer() {
        Trial trial = group.trial();
        TrialSetup scene = trial.prepare(FaultKind.KILL, MEMBERS, 2, "");
        long back;
        group.ground.cluster().stopApi();
        try {
            FaultTime effect = trial.inject(scene);
            Pause.until(effect.atNanos() + OUTAGE.toNanos());
        } finally {
            back = group.ground.cluster().startApi().atNanos();
        }

        Pause.until(back + LATE_NEWS.toNanos());
        assertThat(group.view.logs(scene.members(), LOG_SECONDS))
                .hasSize(MEMBERS)
                .allSatisfy(log -> assertThat(log.all(LoggedNotice.BURNT, group.watch.name(), scene.epoch() + 1))
                        .isEmpty())
                .allSatisfy(log -> assertThat(log.first(LoggedNotice.INTACT, group.watch.name(), scene.epoch() + 1))
                        .hasValueSatisfying(
                                intact -> assertThat(intact.atNanos()).isLessThan(back)));
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
