package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.ContainerUsage;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.Metrics;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.ExtendWith;

/** A healthy group causes no suspicions and no status writes. */
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.DURING_WARM_UP)
class IdleGroupIT {
    private static final int MEMBERS = 6;
    private static final List<String> WRITES = List.of("PATCH", "PUT", "POST", "APPLY", "UPDATE", "CREATE");
    /** After the group has formed, the status counts as settled when it has not been written for this long. */
    private static final Duration SETTLING = Duration.ofSeconds(5);

    private TestGroup group;
    private final KubernetesClient client;

    IdleGroupIT(ClusterFixture fixture) {
        this.client = fixture.access().client();
    }

    /** The measurements are about false alarms with the default timeouts. */
    @BeforeEach
    void start(ClusterFixture fixture, TestInfo test) {
        boolean measured = test.getTags().contains("measurement");
        group = new TestGroup(
                fixture, "e2e-quiet", MEMBERS, measured ? TestGroup::defaultDetection : TestGroup::patient);
    }

    @Test
    void idleGroupCausesNoStatusWriteForTwentySeconds() {
        assertIdle(Duration.ofSeconds(20));
    }

    @Test
    @Tag("long")
    void idleGroupCausesNoStatusWriteForAMinute() {
        assertIdle(Duration.ofSeconds(60));
    }

    @Test
    @Tag("long")
    @Tag("measurement")
    void idleGroupCausesNoStatusWriteForFiveMinutes() {
        assertIdle(Duration.ofMinutes(5));
    }

    @Test
    @Tag("long")
    @Tag("measurement")
    void idleGroupRaisesNoFalseAlarmForTenMinutes() {
        GroupState intact = group.awaitIntact(MEMBERS);
        List<MemberPod> pods = group.workload.pods();
        List<ContainerUsage> before = ContainerUsage.ofAgents(client, group.workload.namespace(), pods);
        Pause.sleep(Duration.ofMinutes(10));
        List<ContainerUsage> after = ContainerUsage.ofAgents(client, group.workload.namespace(), pods);

        for (int i = 0; i < before.size(); i++) {
            System.out.printf(
                    Locale.ROOT,
                    "agent of %s: %.2f %% of a core, %.1f MiB resident%n",
                    before.get(i).pod(),
                    100 * after.get(i).coresSince(before.get(i)),
                    after.get(i).residentBytes() / 1048576.0);
        }
        assertThat(after).hasSize(MEMBERS);
        group.assertUndisturbed(intact);
    }

    private void assertIdle(Duration duration) {
        GroupState intact = group.awaitIntact(MEMBERS);
        double before = awaitSettled();
        Pause.sleep(duration);
        double written = statusWrites() - before;

        System.out.println("status writes in " + duration.toSeconds() + " s: " + Math.round(written));
        // The status must report a correct suspicion of a starved agent. Nothing else justifies a write.
        boolean starved = group.assertUndisturbed(intact);
        if (!starved) {
            assertThat(written).isZero();
        }
    }

    /** Waits until the writes that follow the group's start have ended, and returns their number. */
    private double awaitSettled() {
        AtomicReference<Double> last = new AtomicReference<>(-1.0);
        return Awaitility.await("no status write for " + SETTLING.toSeconds() + " s")
                .atMost(TestGroup.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(SETTLING)
                .until(this::statusWrites, writes -> writes.equals(last.getAndSet(writes)));
    }

    /** Returns the API server's count of writes to FailureGroups. */
    private double statusWrites() {
        Metrics metrics = new Metrics(client.raw("/metrics"));
        double reads =
                metrics.sum("apiserver_request_total", Map.of("group", "fusebox.dev", "resource", "failuregroups"));
        assertThat(reads).as("the API server counts requests for FailureGroups").isPositive();
        return WRITES.stream()
                .mapToDouble(verb -> metrics.sum(
                        "apiserver_request_total",
                        Map.of("group", "fusebox.dev", "resource", "failuregroups", "verb", verb)))
                .sum();
    }

    @AfterEach
    void remove() {
        group.close();
    }
}
