package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.GroupEvents;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;

/** Remediation settings for a test's group, and queries about its pods, nodes and events. */
final class Remediation {
    /** A new leader takes no action for a minute. */
    private static final Duration LEADER_WARM_UP = Duration.ofSeconds(75);

    private final TestGroup group;

    Remediation(TestGroup group) {
        this.group = group;
    }

    /** Returns a change to the spec of the sample's FailureGroup. */
    static Consumer<HasMetadata> spec(Consumer<Map<String, Object>> change) {
        return item -> {
            if (item instanceof GenericKubernetesResource failureGroup) {
                Map<String, Object> spec = new HashMap<>(failureGroup.get("spec"));
                change.accept(spec);
                failureGroup.setAdditionalProperty("spec", spec);
            }
        };
    }

    static Map<String, Object> enforce(String podAction, String nodeAction) {
        return new HashMap<>(Map.of(
                "mode",
                "Enforce",
                "podAction",
                podAction,
                "nodeAction",
                nodeAction,
                "healthyDelaySeconds",
                15,
                "minIntervalSeconds",
                5));
    }

    /** Changes the group's remediation settings, and resumes a group that has spent its budget. */
    void resume(Consumer<Map<String, Object>> change) {
        group.fixture
                .access()
                .client()
                .genericKubernetesResources("fusebox.dev/v1alpha1", "FailureGroup")
                .inNamespace(group.workload.namespace())
                .withName(SampleWorkload.NAME)
                .edit(now -> {
                    Map<String, Object> settings = now.get("spec", "remediation");
                    change.accept(settings);
                    now.getMetadata().setAnnotations(Map.of("fusebox.dev/resume", "once more"));
                    return now;
                });
    }

    /** Lets the operator's warm-up pass, which no status shows. If it takes longer, a repair only comes later. */
    void awaitWarmUp() {
        Duration leads = Duration.between(group.fixture.access().operatorsSince(), Instant.now());
        if (leads.compareTo(LEADER_WARM_UP) < 0) {
            Pause.sleep(LEADER_WARM_UP.minus(leads));
        }
    }

    /** Kills the application's container, and leaves the agent running. */
    void killApplication(MemberPod pod) {
        group.fixture
                .cluster()
                .kill(new Target.Container(group.workload.namespace(), pod.name(), SampleWorkload.APPLICATION));
    }

    GroupEvents events() {
        return new GroupEvents(group.fixture.access().client(), group.workload.namespace(), SampleWorkload.NAME);
    }

    Optional<Pod> pod(MemberPod member) {
        return Optional.ofNullable(group.fixture
                        .access()
                        .client()
                        .pods()
                        .inNamespace(group.workload.namespace())
                        .withName(member.name())
                        .get())
                .filter(p -> p.getMetadata().getUid().equals(member.uid()));
    }

    /** Polls, because an event is written after the action that it reports. */
    void awaitEvents(String... reasons) {
        await(
                "reported in events",
                TestGroup.TIMEOUT,
                () -> assertThat(events().all()).extracting(e -> e.reason()).contains(reasons));
    }

    boolean isDeleted(MemberPod member) {
        return pod(member)
                .map(p -> p.getMetadata().getDeletionTimestamp() != null)
                .orElse(true);
    }

    /** Returns the restart count of each application, by pod name. */
    Map<String, Integer> restarts() {
        return group.workload.pods().stream()
                .flatMap(member -> pod(member).stream())
                .collect(Collectors.toMap(
                        p -> p.getMetadata().getName(),
                        p -> p.getStatus().getContainerStatuses().stream()
                                .filter(c -> c.getName().equals(SampleWorkload.APPLICATION))
                                .mapToInt(c -> c.getRestartCount())
                                .sum()));
    }

    /**
     * Returns the start time of each running application, relative to that time. Kubernetes truncates it to seconds.
     */
    List<Long> startedAfterMillis(long sinceNanos) {
        Instant since = Instant.now().minusNanos(System.nanoTime() - sinceNanos);
        return group.workload.pods().stream()
                .flatMap(member -> pod(member).stream())
                .flatMap(p -> p.getStatus().getContainerStatuses().stream())
                .filter(c -> c.getName().equals(SampleWorkload.APPLICATION)
                        && c.getState().getRunning() != null)
                .map(c -> Duration.between(
                                since, Instant.parse(c.getState().getRunning().getStartedAt()))
                        .toMillis())
                .toList();
    }

    /** Returns the last renewal of the node's Lease. */
    Instant leaseRenewed(String node) {
        var leases = group.fixture.access().client().leases().inNamespace("kube-node-lease");
        return leases.withName(node).require().getSpec().getRenewTime().toInstant();
    }

    boolean cordoned(String node) {
        Node now = group.fixture.access().client().nodes().withName(node).get();
        return now != null && Boolean.TRUE.equals(now.getSpec().getUnschedulable());
    }

    /** Returns a node with members and no operator, so that repairs go on after its loss. */
    String nodeToLose() {
        List<String> operators = group.fixture.access().operatorNodes();
        return group.workload.pods().stream()
                .map(MemberPod::node)
                .filter(node -> !operators.contains(node))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the members on the node. */
    List<MemberPod> membersOn(String node) {
        return group.workload.pods().stream()
                .filter(pod -> pod.node().equals(node))
                .toList();
    }

    /** Waits until the condition RemediationAllowed has that reason. */
    void awaitBlockedBy(String reason) {
        await(
                "held back by " + reason,
                TestGroup.TIMEOUT,
                () -> assertThat(group.watch
                                .newest()
                                .orElseThrow()
                                .condition("RemediationAllowed")
                                .reason())
                        .isEqualTo(reason));
    }

    /** Asserts for the whole duration that no action is planned or taken, and that no pod is deleted or restarted. */
    void assertNothingIsDoneFor(Duration duration) {
        Awaitility.await("nothing is done")
                .during(duration)
                .atMost(duration.plus(TestGroup.TIMEOUT))
                .pollInterval(Duration.ofSeconds(2))
                .failFast(this::assertNothingWasDone)
                .untilAsserted(this::assertNothingWasDone);
    }

    private void assertNothingWasDone() {
        assertThat(events().count("ActionPlanned")).isZero();
        assertThat(events().count("ActionTaken")).isZero();
        assertThat(group.workload.pods()).noneMatch(this::isDeleted);
        assertThat(restarts().values()).allMatch(n -> n == 0);
    }

    static void await(String what, Duration timeout, org.awaitility.core.ThrowingRunnable holds) {
        Awaitility.await(what)
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(250))
                .untilAsserted(holds);
    }
}
