package dev.fusebox.operator.forecast;

import static dev.fusebox.operator.health.model.Protection.Fault.FROZEN_POD;
import static dev.fusebox.operator.health.model.Protection.Fault.HANG;
import static dev.fusebox.operator.health.model.Protection.Fault.LOST_NODE;
import static dev.fusebox.operator.health.model.Protection.Outcome.NOTIFY;
import static dev.fusebox.operator.health.model.Protection.Outcome.REPLACE;
import static dev.fusebox.operator.health.model.Protection.Outcome.UNNOTICED;
import static dev.fusebox.operator.health.model.Protection.Outcome.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Weakness;
import dev.fusebox.operator.rules.Grants;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A LeaderWorkerSet's replica with only the label for the profile serving. */
class ReplicaForecasterTest {
    private final TestingJob job = new TestingJob().running().withoutSight();

    ReplicaForecasterTest() {
        job.spec.readinessByConnections();
        job.allPods(pod -> pod.containers(PodFact.Containers.RUNNING)
                .owner(new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", "llm", "o1")));
        under(RunRules.ofRecreatedPod(Placement.FREE));
    }

    private void under(RunRules rules) {
        job.allPods(pod -> pod.command(CommandFact.PLAIN.with(rules)));
    }

    private void repairing() {
        job.policy.mode(Mode.ENFORCE).replace().pod(PodAction.NONE);
    }

    /** Also checks that each text fits the status. */
    private List<Forecast> forecasts() {
        List<Forecast> all = job.protection().forecasts();
        assertThat(all).allSatisfy(forecast -> assertThat(forecast.follows()).hasSizeBetween(1, 256));
        return all;
    }

    private Forecast forecast(Fault fault) {
        return forecasts().stream()
                .filter(forecast -> forecast.fault() == fault)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void hungEngineGoesUnnoticed() {
        assertThat(forecast(HANG).outcome()).isEqualTo(UNNOTICED);
        assertThat(forecast(HANG).noticed()).isEqualTo("never");
        assertThat(forecast(HANG).improve()).contains("generates a token");
    }

    @Test
    void withoutRepairsALostLeaderKeepsItsRequestsAndTheReplicaWaitsForAPerson() {
        assertThat(forecasts())
                .extracting(Forecast::outcome)
                .containsExactly(NOTIFY, UNNOTICED, NOTIFY, WAIT, UNNOTICED, NOTIFY);
        assertThat(forecast(LOST_NODE).follows()).contains("about 50 s", "a person");
        assertThat(forecast(LOST_NODE).improve()).contains("replace: true");
        assertThat(forecast(FROZEN_POD).follows())
                .contains("while its server waits")
                .doesNotContain("replaces");
    }

    @Test
    void profileThatRepairsBringsNewPodsAndNeedsNoWrapper() {
        repairing();

        assertThat(forecasts())
                .extracting(Forecast::outcome)
                .containsExactly(NOTIFY, UNNOTICED, NOTIFY, REPLACE, UNNOTICED, NOTIFY);
        assertThat(forecasts()).noneMatch(forecast -> forecast.improve().contains("fusebox.dev/run"));
        assertThat(forecast(LOST_NODE).follows()).contains("leaves it at once", "new pods");
        assertThat(forecast(FROZEN_POD).follows()).contains("its last load");
        assertThat(job.protection().weaknesses()).isEmpty();
    }

    @Test
    void markUnreadyTakesALostLeaderOutButBringsNoNewPods() {
        job.repairing(PodAction.MARK_UNREADY);

        assertThat(forecasts())
                .extracting(Forecast::outcome)
                .containsExactly(NOTIFY, UNNOTICED, NOTIFY, WAIT, UNNOTICED, NOTIFY);
        assertThat(forecast(LOST_NODE).follows()).contains("leaves it at once", "a person");
    }

    @Test
    void repairNeedsTheGrant() {
        repairing();
        job.grants = new Grants(Set.of(), Set.of(), false, false);

        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(WAIT);
        assertThat(forecast(LOST_NODE).improve()).contains("unattended.namespaces");
    }

    @Test
    void repairNeedsAControllerThatRecreatesAllPods() {
        repairing();
        under(RunRules.NONE);

        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(WAIT);
        assertThat(job.protection().weaknesses()).containsExactly(Weakness.REPLACES_WITHOUT_WRAPPER);
    }

    @Test
    void replicaOnOneNodeWaitsForTheEvictionByKubernetes() {
        repairing();
        job.allPods(pod -> pod.on("node-a"));

        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(REPLACE);
        assertThat(forecast(LOST_NODE).follows()).contains("6 minutes");
    }
}
