package dev.fusebox.operator;

import static dev.fusebox.operator.TestingConnection.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.workload.sync.PodIndex;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The watches and the reconciler with the operator's client, while the control plane fails or changes. */
class ControlPlaneFaultsTest {
    private static final String GROUPS = "/apis/fusebox.dev/v1alpha1/namespaces/shop/failuregroups";
    private static final String GROUP = GROUPS + "/cart";

    /** The classes that have asked whether they may write, and were refused. */
    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    private volatile boolean hasTerm;
    private volatile boolean claimExpired;
    private volatile Optional<GroupReconciler> reconciler = Optional.empty();

    private final TestingConnection to = new TestingConnection();
    private final EventQueue events = new EventQueue(to.client, this::leads, "test", Clock.systemUTC());
    private final HubLoop hub = new HubLoop(
            Grants.DEFAULT,
            // A fast clock, so that the tests do not wait for agents to attach.
            () -> new Moment(50 * System.nanoTime(), Instant.EPOCH, false, 0),
            orders -> job -> Result.DONE,
            new HubLoop.Outputs(
                    push -> {},
                    question -> {},
                    key -> reconciler.ifPresent(r -> r.enqueue(key)),
                    (group, event) -> {},
                    (uid, reason) -> {}));
    private final GroupReconciler groups = new GroupReconciler(
            this::leads,
            () -> hasTerm,
            hub,
            new PodIndex(),
            events,
            new DeniedPermissions(missing -> {}),
            false,
            Clock.systemUTC());
    private final ControllerManager cluster = new ControllerManager(to.client, Set.of("shop"), groups);

    ControlPlaneFaultsTest() throws IOException {}

    @AfterEach
    void stop() throws IOException {
        hasTerm = false;
        cluster.close();
        hub.close();
        events.close();
        to.close();
    }

    @Test
    void followerWhoseConnectionsAllGoSilentSeesNewGroupsPodsAndNodes() throws IOException {
        start();
        to.proxy.silence("");
        group("", "");
        to.api.put("/api/v1/nodes/n1", """
                apiVersion: v1
                kind: Node
                metadata: {name: n1, uid: n1, labels: {topology.kubernetes.io/zone: z1}}
                """);
        to.api.put("/api/v1/namespaces/shop/pods/p1", """
                apiVersion: v1
                kind: Pod
                metadata: {name: p1, namespace: shop, uid: p1, labels: {app: cart}}
                spec: {nodeName: n1, containers: [{name: fusebox-agent}]}
                status: {phase: Running, podIP: 10.0.0.1}
                """);
        await(() -> refused.contains("GroupReconciler"));
        beginTerm();
        await(() -> hub.hub().all().stream()
                .flatMap(group -> group.selected().stream())
                .anyMatch(pod -> pod.zone().equals("z1")));
        await(this::hasStatus);
    }

    @Test
    void replicaBecomesReadyWhileItsWatchOfGroupsIsRefused() {
        to.proxy.refusedWebSockets.put(GROUPS, 503);
        to.api.forbidden.add("watch " + GROUPS);
        start();
        assertThat(cluster.fault()).isEmpty();
    }

    @Test
    void groupCreatedInAGapOfTheClaimGetsItsStatusAndMigrationAfterwards() throws IOException {
        group("finalizers: [fusebox.dev/undo-cordons]", "");
        start();
        claimExpired = true;
        beginTerm();
        await(() -> refused.containsAll(Set.of("GroupReconciler", "GroupMigration")));
        assertThat(to.api.requests).noneMatch(request -> request.startsWith("patch"));

        claimExpired = false;
        await(() -> hasStatus() && stored().getMetadata().getFinalizers().isEmpty());
    }

    @Test
    void reconcileInAGapOfTheClaimIsRepeatedWithoutAnotherChange() throws IOException {
        start();
        beginTerm();
        claimExpired = true;
        group("", "");
        await(() -> refused.contains("GroupReconciler"));
        claimExpired = false;
        await(this::hasStatus);
    }

    @Test
    void eventOfAChangeInAGapOfTheClaimIsWrittenAfterwards() throws IOException {
        String create = "create /apis/events.k8s.io/v1/namespaces/shop/events";
        group("", "remediation: {pauseRequests: [upgrade]}");
        start();
        claimExpired = true;
        beginTerm();
        group("", "");
        await(() -> refused.contains("EventQueue"));
        assertThat(to.count(create)).isZero();
        claimExpired = false;
        await(() -> to.count(create) > 0);
    }

    @Test
    void statusIsWrittenWithoutTheFieldThatARolledBackDefinitionRefuses() throws IOException {
        ObjectNode old = EmbeddedCluster.schema();
        old.withObject("/properties/status/properties").remove("protection");
        start();
        to.api.serveSchema(old);
        beginTerm();
        group("", "");
        await(this::hasStatus);
        assertThat(stored().<Map<String, Object>>get("status"))
                .containsKey("conditions")
                .doesNotContainKey("protection");
    }

    private boolean leads() {
        boolean leads = hasTerm && !claimExpired;
        if (!leads) {
            refused.add(StackWalker.getInstance()
                    .walk(frames -> frames.skip(1).findFirst().orElseThrow())
                    .getClassName()
                    .replaceFirst(".*[.]", ""));
        }
        return leads;
    }

    private void start() {
        reconciler = Optional.of(groups);
        cluster.start();
        await(cluster::synced);
    }

    private void beginTerm() {
        refused.clear();
        hasTerm = true;
        hub.submit(new HubInput.RoleChanged(true));
        groups.termBegins();
    }

    private void group(String metadata, String spec) throws IOException {
        to.api.put(GROUP, """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {name: cart, namespace: shop, uid: u1, generation: 1, %s}
                spec: {selector: {matchLabels: {app: cart}}, %s}
                """.formatted(metadata, spec));
    }

    private GenericKubernetesResource stored() {
        return to.api.get(GROUP).orElseThrow();
    }

    private boolean hasStatus() {
        return stored().get("status", "observedGeneration") != null;
    }
}
