package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.NodeLogs;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** With the fate RestartContainers, each survivor's agent restarts its pod in place, without the API server. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.OUTAGES)
@SinceKubernetes(36)
@Tag("long")
class RestartContainersIT {
    private static final int MEMBERS = 6;

    /** The shortest outage of the API server. It lasts until all applications have restarted. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private final TestGroup group;
    private final Remediation remediation;

    RestartContainersIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-fate", MEMBERS, Remediation.spec(spec -> {
            spec.put("fate", "RestartContainers");
            Map<String, Object> settings = Remediation.enforce("None", "None");
            settings.put("maxActions", 2);
            spec.put("remediation", settings);
        }));
        this.remediation = new Remediation(group);
    }

    @Test
    void survivorsRestartInPlaceWithoutTheApiServerUntilTheBudgetIsSpent() {
        GroupState intact = group.awaitIntact(MEMBERS);
        List<MemberPod> pods = group.workload.pods();
        MemberPod victim = pods.getFirst();
        assertThat(remediation.restarts().values()).allMatch(n -> n == 0);
        // In an intact group every agent has the roster, and with it the restart rule.
        NodeLogs logs = group.nodeLogs();
        group.fixture.cluster().stopApi();
        Instant stopped = Instant.now();
        long began = System.nanoTime();
        long outageMillis;
        try {
            remediation.killApplication(victim);
            Pause.sleep(OUTAGE);
            Remediation.await(
                    "restarted without the API server",
                    TestGroup.TIMEOUT,
                    () -> assertThat(pods).allMatch(pod -> logs.startedAfter(pod, stopped)));
            outageMillis = Duration.ofNanos(System.nanoTime() - began).toMillis();
        } finally {
            group.fixture.cluster().startApi();
        }
        allRestarted(1);
        List<Long> startedAfterMillis = remediation.startedAfterMillis(began);
        System.out.println("fate: applications started again after " + startedAfterMillis + " ms");
        assertThat(startedAfterMillis).hasSize(MEMBERS).allMatch(millis -> millis > -1000 && millis <= outageMillis);
        assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(pods);
        GroupState again = intactAfter(intact);
        assertThat(again.incidents()).anyMatch(i -> i.epoch() == intact.epoch());

        remediation.killApplication(victim);
        allRestarted(2);
        GroupState third = intactAfter(again);

        remediation.killApplication(victim);
        GroupState fourth = intactAfter(third);
        System.out.println("fate: restarts per pod " + remediation.restarts() + " in epoch " + fourth.epoch());
        remediation.restarts().forEach((pod, restarts) -> {
            if (!pod.equals(victim.name())) {
                assertThat(restarts).as("maxActions are 2").isEqualTo(2);
            }
        });
    }

    private void allRestarted(int times) {
        Remediation.await(
                "all restarted",
                TestGroup.TIMEOUT,
                () -> assertThat(remediation.restarts().values())
                        .hasSize(MEMBERS)
                        .allMatch(n -> n >= times));
    }

    private GroupState intactAfter(GroupState before) {
        GroupState again = group.awaitIntactAfter(before, MEMBERS);
        System.out.println("fate: intact again in epoch " + again.epoch());
        return again;
    }

    @AfterAll
    void remove() {
        remediation.events().all().forEach(e -> System.out.println("fate: " + e.reason() + ": " + e.note()));
        group.close();
    }
}
