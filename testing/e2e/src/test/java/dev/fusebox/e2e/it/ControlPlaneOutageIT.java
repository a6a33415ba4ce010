package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.cluster.FaultTime;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.observe.NodeLogs;
import dev.fusebox.harness.trial.Outcome;
import dev.fusebox.harness.trial.Trial;
import dev.fusebox.harness.trial.TrialSetup;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Notices need neither the API server nor the operator, and the next epoch does not need the API server. */
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.OUTAGES + 1)
class ControlPlaneOutageIT {
    private static final int MEMBERS = 6;
    private static final long PROMISED_MILLIS = 4000;

    /** The shortest outage: three times what a restart and the next epoch usually take. */
    private static final Duration OUTAGE = Duration.ofSeconds(25);
    /** How long to watch for a wrong burn when the API server reports restarts that are long over. */
    private static final Duration CATCH_UP = Duration.ofSeconds(15);

    private final TestGroup group;

    ControlPlaneOutageIT(ClusterFixture fixture) {
        // Each case gets its own group, because the status of a used one is stale just after an outage. The group has
        // a fixed size, so the next epoch waits for the killed member however slowly it restarts.
        Consumer<HasMetadata> fixedSize = Remediation.spec(spec -> spec.put("minMembers", MEMBERS));
        // After an outage the controllers have stale caches, and could fill a namespace of the same name twice.
        String namespace = "e2e-outage-" + Long.toHexString(System.nanoTime());
        this.group = new TestGroup(fixture, namespace, MEMBERS, fixedSize);
    }

    @Test
    void survivorsAreNotifiedWithoutApiServerAndOperatorAndTheStatusCatchesUp() {
        assertNotifiedDuringOutage();
    }

    @Test
    @Tag("long")
    @Tag("measurement")
    void survivorsAreNotifiedWithinFourSecondsWithoutApiServerAndOperator() {
        assertThat(assertNotifiedDuringOutage().millis())
                .allSatisfy(millis -> assertThat(millis).isLessThan(PROMISED_MILLIS));
    }

    private void awaitLogged(NodeLogs logs, List<MemberPod> pods, String event, long epoch) {
        Remediation.await(
                event + " without the API server",
                TestGroup.TIMEOUT,
                () -> assertThat(pods)
                        .allMatch(pod -> logs.read(pod)
                                .first(event, group.watch.name(), epoch)
                                .isPresent()));
    }

    private Outcome assertNotifiedDuringOutage() {
        NodeLogs logs = group.nodeLogs();
        Trial trial = group.trial();
        TrialSetup setup = trial.prepare(FaultKind.KILL, MEMBERS, 1, "");
        String operator = group.fixture.access().operatorPod();
        FaultTime injected;
        try {
            group.fixture.cluster().stopApi();
            group.fixture.cluster().kill(new Target.Pod(Chart.NAMESPACE, operator));
            injected = trial.inject(setup);
            trial.hold(injected);
            awaitLogged(logs, setup.survivors(), LoggedNotice.BURNT, setup.epoch());
        } finally {
            group.fixture.cluster().startApi();
        }

        Outcome outcome = trial.collect(setup, injected, 1).outcome();
        System.out.println("API server stopped, operator killed: " + outcome.line());
        assertThat(outcome.survivors())
                .hasSize(MEMBERS - 1)
                .allSatisfy(survivor -> assertThat(survivor.notices()).isEqualTo(1));

        GroupState caughtUp = group.watch.await(
                "caught up",
                state -> state.incidents().stream().anyMatch(incident -> incident.epoch() == setup.epoch()),
                TestGroup.TIMEOUT);
        assertThat(caughtUp.incidents())
                .filteredOn(incident -> incident.epoch() == setup.epoch())
                .singleElement()
                .satisfies(incident ->
                        assertThat(incident.cause()).contains(setup.victim().name()));
        Outcome complete = trial.restore(setup, injected, trial.collect(setup, injected, 1))
                .outcome();
        assertThat(complete.survivors())
                .allSatisfy(survivor -> assertThat(survivor.notices()).isEqualTo(1));
        return outcome;
    }

    @Test
    void nextEpochFormsWithoutTheApiServerWhenTheKilledMemberReturns() {
        Trial trial = group.trial();
        TrialSetup setup = trial.prepare(FaultKind.KILL, MEMBERS, 2, "");
        NodeLogs logs = group.nodeLogs();
        long back;
        group.fixture.cluster().stopApi();
        try {
            FaultTime injected = trial.inject(setup);
            Pause.until(injected.atNanos() + OUTAGE.toNanos());
            awaitLogged(logs, setup.members(), LoggedNotice.INTACT, setup.epoch() + 1);
        } finally {
            back = group.fixture.cluster().startApi().atNanos();
        }

        Pause.until(back + CATCH_UP.toNanos());
        assertThat(setup.members().stream().map(logs::read))
                .hasSize(MEMBERS)
                .allSatisfy(log -> assertThat(log.all(LoggedNotice.BURNT, group.watch.name(), setup.epoch() + 1))
                        .isEmpty())
                .allSatisfy(log -> assertThat(log.first(LoggedNotice.INTACT, group.watch.name(), setup.epoch() + 1))
                        .hasValueSatisfying(
                                intact -> assertThat(intact.atNanos()).isLessThan(back)));
    }

    @AfterEach
    void remove() {
        group.close();
    }
}
