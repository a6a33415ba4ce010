package dev.fusebox.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.GroupReconciler;
import dev.fusebox.operator.kubernetes.TestingApi;
import dev.fusebox.operator.kubernetes.events.EventQueue;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.loop.HubLoop;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.workload.sync.PodIndex;
import dev.fusebox.proto.v1.AgentHello;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Everything between an API server, on the loopback, and the hub, as it runs. */
class ControllerManagerTest {
    private static final String GROUP = "/apis/fusebox.dev/v1alpha1/namespaces/shop/failuregroups/cart";
    private static final String STATUS = "patch " + GROUP + "/status";

    /** For each roster that an agent was sent: its epoch, and the one that was on the API server then. */
    private final Queue<long[]> rosters = new ConcurrentLinkedQueue<>();

    private final AtomicInteger reconcilesBegun = new AtomicInteger();

    private volatile Optional<GroupReconciler> reconciler = Optional.empty();
    private volatile boolean leads = true;
    private volatile Runnable whenReconcileBegins = () -> {};
    private TestingApi api;
    private KubernetesClient client;
    private EventQueue events;
    private HubLoop hub;
    private GroupReconciler groups;
    private ControllerManager cluster;

    @BeforeEach
    void listen() throws IOException {
        api = new TestingApi();
        client = api.client();
        events = new EventQueue(client, () -> leads, "test", Clock.systemUTC());
        hub = new HubLoop(
                Grants.DEFAULT,
                // A fast clock, so that the tests do not wait for agents to attach.
                // The hub never holds the Lease, so it starts no jobs.
                () -> new Moment(10 * System.nanoTime(), Instant.EPOCH, false, 0),
                orders -> job -> Result.DONE,
                new HubLoop.Outputs(
                        push -> {
                            if (push.message().hasRoster()) {
                                long epoch = push.message()
                                        .getRoster()
                                        .getGroupEpoch()
                                        .getEpoch();
                                rosters.add(new long[] {epoch, storedEpoch()});
                            }
                        },
                        question -> {},
                        key -> reconciler.ifPresent(r -> r.enqueue(key)),
                        (group, event) -> {},
                        (uid, reason) -> {}));
        groups = new GroupReconciler(
                this::leads,
                () -> leads,
                hub,
                new PodIndex(),
                events,
                new DeniedPermissions(missing -> {}),
                false,
                Clock.systemUTC());
        reconciler = Optional.of(groups);
        cluster = new ControllerManager(client, Set.of("shop"), groups);
    }

    /** Also counts reconciles, which begin with this call. The migration and the watch call it too, and do not count. */
    private boolean leads() {
        StackWalker.StackFrame caller = StackWalker.getInstance()
                .walk(frames -> frames.skip(1).findFirst().orElseThrow());
        if (caller.getMethodName().equals("reconcile")) {
            reconcilesBegun.incrementAndGet();
            whenReconcileBegins.run();
        }
        return leads;
    }

    @AfterEach
    void stop() {
        leads = false;
        cluster.close();
        hub.close();
        events.close();
        client.close();
        api.close();
    }

    private void lead() {
        cluster.start();
        beginTerm();
    }

    private void beginTerm() {
        leads = true;
        hub.submit(new HubInput.RoleChanged(true));
        groups.termBegins();
    }

    private void group(String metadata) throws IOException {
        group(metadata, "25%");
    }

    private void group(String metadata, String maxUnhealthy) throws IOException {
        api.put(GROUP, """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {name: cart, namespace: shop, uid: u1, %s}
                spec: {selector: {matchLabels: {app: cart}}, remediation: {mode: Enforce, maxUnhealthy: %s}}
                """.formatted(metadata, maxUnhealthy));
    }

    private void burnt(String uid, String metadata, String status) throws IOException {
        api.put(GROUP, """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {name: cart, namespace: shop, uid: %s, generation: 1, %s}
                spec: {selector: {matchLabels: {app: cart}}, reform: Manual}
                status: {%s}
                """.formatted(uid, metadata, status));
    }

    private void burnt(int epoch) throws IOException {
        burnt("u1", "", "epoch: " + epoch + ", fuse: Burnt");
    }

    /** Adds two pods to the group. */
    private void addPods() throws IOException {
        for (String uid : new String[] {"p1", "p2"}) {
            api.put("/api/v1/namespaces/shop/pods/" + uid, """
                    apiVersion: v1
                    kind: Pod
                    metadata: {name: %1$s, namespace: shop, uid: %1$s, labels: {app: cart}}
                    spec: {nodeName: n1, containers: [{name: fusebox-agent}]}
                    status: {phase: Running, podIP: 10.0.0.1}
                    """.formatted(uid));
        }
    }

    private void attachAgents() {
        for (String uid : new String[] {"p1", "p2"}) {
            hub.attached(AgentHello.newBuilder()
                    .setMember(uid)
                    .setNamespace("shop")
                    .setPodName(uid)
                    .build());
        }
    }

    private boolean mode(RemediationPolicy.Mode mode) {
        return hub.hub().all().stream().anyMatch(g -> g.remediation().policy().mode() == mode);
    }

    private boolean waitsFor(String what) {
        return hub.hub().all().stream().anyMatch(g -> g.waitingFor().startsWith(what));
    }

    private Optional<Object> stored(String field) {
        return api.get(GROUP).map(group -> group.get("status", field));
    }

    private long storedEpoch() {
        return stored("epoch").map(e -> ((Number) e).longValue()).orElse(0L);
    }

    private long writes() {
        return api.requests.stream().filter(STATUS::equals).count();
    }

    private static void await(BooleanSupplier so) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(5))
                .pollInSameThread()
                .until(so::getAsBoolean);
    }

    /** Waits for one whole reconcile, with its write. Those of a group never overlap, so a second start proves that. */
    private void reconcileOnce() {
        for (int start = 0; start < 2; start++) {
            int before = reconcilesBegun.get();
            groups.reconcileAll();
            await(() -> reconcilesBegun.get() > before);
        }
    }

    @Test
    void migrationRemovesTheStoredFinalizerSoThatAGroupCanBeDeleted() throws Exception {
        group("generation: 1, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [fusebox.dev/undo-cordons]");
        lead();
        await(() -> api.get(GROUP).isEmpty());
    }

    @Test
    void migrationKeepsForeignFinalizers() throws Exception {
        group("generation: 1, finalizers: [fusebox.dev/undo-cordons, example.com/theirs]");
        lead();
        await(() -> api.get(GROUP).orElseThrow().getMetadata().getFinalizers().size() == 1);
        assertThat(api.get(GROUP).orElseThrow().getMetadata().getFinalizers()).containsExactly("example.com/theirs");
    }

    @Test
    void migrationRemovesTheStoredIntentAndKeepsLeaderEpoch() throws Exception {
        burnt("u1", "", "epoch: 3, fuse: Burnt, leaderEpoch: 4, intent: {id: i-1, action: Evict}");
        lead();
        await(() -> stored("intent").isEmpty() && stored("observedGeneration").isPresent());
        assertThat(stored("leaderEpoch")).hasToString("Optional[4]");
    }

    @Test
    void recordedGroupOfTheFirstReleaseLosesItsFinalizerAndIntentAndKeepsItsIncident() throws Exception {
        ObjectNode recorded = Recording.all().getFirst().group("service-cordon");
        assertThat(recorded.at("/metadata/finalizers")).hasSize(1);
        assertThat(recorded.at("/status/intent/action").asText()).isEqualTo("Evict");
        recorded.put("apiVersion", "fusebox.dev/v1alpha1").put("kind", "FailureGroup");
        api.put(GROUP, recorded.toString());

        lead();

        await(() -> stored("intent").isEmpty()
                && api.get(GROUP).orElseThrow().getFinalizers().isEmpty());
        assertThat(stored("incidents").toString()).contains("Unreachable cart-n1");
    }

    @Test
    void invalidSpecPutsTheGroupInObserveModeUntilItIsFixed() throws Exception {
        group("generation: 1");
        lead();
        await(() -> mode(RemediationPolicy.Mode.ENFORCE));
        group("generation: 2", "no share at all");
        await(() -> mode(RemediationPolicy.Mode.OBSERVE));
        group("generation: 3");
        await(() -> mode(RemediationPolicy.Mode.ENFORCE));
    }

    @Test
    void resumeAnnotationAloneUnblocksAGroupWaitingForManualReform() throws Exception {
        burnt(3);
        lead();
        await(() -> waitsFor("a person"));
        await(() -> stored("observedGeneration").isPresent());
        burnt("u1", "annotations: {fusebox.dev/resume: looked-at-it}", "epoch: 3, fuse: Burnt");
        await(
                () -> waitsFor(
                        "2 of 2 members: 2 more pods (no pod matches the selector; compare it with the pods' labels, or look for FailedCreate events)"));
    }

    @Test
    void agentsGetARosterOnlyAfterItsEpochIsStoredInTheStatus() throws Exception {
        group("generation: 1");
        lead();
        addPods();
        attachAgents();
        await(() -> rosters.size() >= 2);
        assertThat(rosters).allSatisfy(r -> assertThat(r[0]).isEqualTo(1).isLessThanOrEqualTo(r[1]));
    }

    @Test
    void rostersAreSentAfterAStatusWriteEvenWhileTheWatchIsSilent() throws Exception {
        group("generation: 1");
        lead();
        await(() -> stored("observedGeneration").isPresent());
        addPods();
        await(() -> hub.hub().all().stream().anyMatch(g -> g.selected().size() == 2));
        api.silent = true;
        attachAgents();
        await(() -> rosters.size() >= 2);
    }

    @Test
    void unansweredStatusWriteIsRetried() throws Exception {
        api.unanswered.add(STATUS);
        group("generation: 1");
        lead();
        await(() -> stored("observedGeneration").isPresent());
        assertThat(writes()).isEqualTo(2);
    }

    @Test
    void newLeaderReadsTheEpochFromTheApiServerInsteadOfItsStaleCache() throws Exception {
        leads = false;
        burnt(3);
        cluster.start();
        api.silent = true;
        burnt(7);
        beginTerm();
        await(() -> !hub.hub().all().isEmpty());
        assertThat(hub.hub().all()).extracting(GroupState::epoch).containsExactly(7L);
    }

    @Test
    void replicaThatIsNotLeaderWritesNoStatus() throws Exception {
        leads = false;
        burnt(3);
        cluster.start();
        hub.submit(new HubInput.RoleChanged(true));
        burnt(4);
        reconcileOnce();
        assertThat(api.requests).noneMatch(r -> r.startsWith("patch"));
    }

    @Test
    void lateStatusWriteOfADeposedLeaderIsRefused() throws Exception {
        burnt(3);
        api.meanwhile.put(STATUS, () -> {
            leads = false;
            try {
                burnt(9);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        });
        lead();
        await(() -> writes() > 0 && storedEpoch() == 9);
        reconcileOnce();
        assertThat(storedEpoch()).isEqualTo(9);
        assertThat(stored("observedGeneration")).isEmpty();
    }

    @Test
    void externallyChangedStatusIsCorrectedWithExactlyOneWrite() throws Exception {
        burnt(3);
        lead();
        await(() -> stored("conditions").isPresent());
        assertThat(stored("conditions").toString()).contains("then give the annotation");
        long before = writes();
        burnt(8);
        await(() -> storedEpoch() == 3);
        reconcileOnce();
        assertThat(writes()).isEqualTo(before + 1);
    }

    @Test
    void groupRecreatedUnderItsNameWithinOneWatchEventStartsWithAFreshStatus() throws Exception {
        burnt(3);
        lead();
        await(() -> waitsFor("a person"));
        burnt("u2", "", "");
        await(
                () -> waitsFor(
                        "2 of 2 members: 2 more pods (no pod matches the selector; compare it with the pods' labels, or look for FailedCreate events)"));
        await(() -> stored("observedGeneration").isPresent());
        assertThat(stored("fuse")).isEmpty();
    }

    @Test
    void groupRecreatedDuringAStatusWriteDoesNotInheritTheOldStatus() throws Exception {
        burnt(3);
        api.meanwhile.put(STATUS, () -> {
            try {
                api.remove(GROUP);
                burnt("u2", "", "");
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        });
        lead();
        await(
                () -> waitsFor(
                        "2 of 2 members: 2 more pods (no pod matches the selector; compare it with the pods' labels, or look for FailedCreate events)"));
        await(() -> stored("observedGeneration").isPresent());
        assertThat(stored("fuse")).isEmpty();
    }

    @Test
    void groupThatIsReconciledWhileTheOperatorStopsIsNotTakenForDeleted() throws Exception {
        group("generation: 1");
        lead();
        await(() -> mode(RemediationPolicy.Mode.ENFORCE));
        CompletableFuture<Thread> reconciling = new CompletableFuture<>();
        whenReconcileBegins = () -> {
            CompletableFuture.runAsync(cluster::close).join();
            Thread.interrupted();
            reconciling.complete(Thread.currentThread());
        };
        groups.reconcileAll();
        assertThat(reconciling.get(1, TimeUnit.MINUTES).join(Duration.ofMinutes(1)))
                .isTrue();

        // The hub handles this input after all that the reconciliation has queued.
        hub.submit(new HubInput.GroupInvalid("shop/cart"));
        await(() -> !mode(RemediationPolicy.Mode.ENFORCE));
        assertThat(hub.hub().all()).hasSize(1);
    }

    @Test
    void operatorForgetsAGroupWhenItIsDeleted() throws Exception {
        burnt(3);
        lead();
        await(() -> waitsFor("a person"));
        api.remove(GROUP);
        await(() -> hub.hub().all().isEmpty());
    }

    @Test
    void groupWithAnUnknownValueInTheFirstListIsReportedAndRecoversWhenCorrected() throws Exception {
        burnt("u1", "", "epoch: 3, fuse: Smouldering");
        lead();
        await(() -> stored("conditions").toString().contains("status.fuse is \"Smouldering\""));
        assertThat(stored("fuse")).contains("Smouldering");
        assertThat(hub.hub().all()).isEmpty();
        burnt(3);
        await(() -> waitsFor("a person"));
        assertThat(cluster.fault()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"minMembers: 2000, UnknownValue", "remediation: {maxUnhealthy: most}, InvalidSpec"})
    void invalidGroupThatTheHubLacksIsStalledInTheMetricsOfTheLeaderAlone(String spec, String reason) throws Exception {
        invalid(spec);
        lead();
        await(() -> stallsInMetrics().equals(List.of("shop/cart 1.0", reason)));
        assertThat(hub.hub().all()).isEmpty();
        leads = false;
        assertThat(stallsInMetrics()).isEmpty();
    }

    @Test
    void unknownValueTakesThePlaceOfAnotherStallInTheMetricsUntilItIsCorrected() throws Exception {
        invalid("fate: Hibernate");
        lead();
        await(() -> waitsFor("a person"));
        await(() -> stallsInMetrics().equals(List.of("shop/cart 1.0", "UnknownValue")));
        burnt(3);
        await(() -> stallsInMetrics().equals(List.of("shop/cart 1.0", "ReformManual")));
    }

    private void invalid(String spec) throws IOException {
        api.put(GROUP, """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {name: cart, namespace: shop, uid: u1, generation: 1}
                spec: {selector: {matchLabels: {app: cart}}, reform: Manual, %s}
                status: {epoch: 3, fuse: Burnt}
                """.formatted(spec));
    }

    /** Returns what the alert FuseboxGroupStalled reads: each value of the condition Stalled, and then each reason. */
    private List<String> stallsInMetrics() {
        PrometheusRegistry registry = new PrometheusRegistry();
        new ConditionMetrics(hub.hub()::all, groups::cached, () -> leads).register(registry);
        return registry.scrape().stream()
                .flatMap(metric -> metric.getDataPoints().stream())
                .map(GaugeDataPointSnapshot.class::cast)
                .filter(point -> point.getLabels().contains("reason")
                        || "Stalled".equals(point.getLabels().get("condition")))
                .map(point -> Optional.ofNullable(point.getLabels().get("reason"))
                        .orElse(point.getLabels().get("namespace") + "/"
                                + point.getLabels().get("group") + " " + point.getValue()))
                .toList();
    }

    @Test
    void healthzFailsWhenTheWatchOfGroupsHasStoppedForGood() throws Exception {
        group("");
        // Metadata is the only part of a group that can still be unreadable.
        api.get(GROUP).orElseThrow().getMetadata().setAdditionalProperty("generation", "first");
        try (OperatorMetrics probes =
                        new OperatorMetrics(0, Optional.empty(), 0, "test", Optional::empty, cluster::fault);
                HttpClient http = HttpClient.newHttpClient()) {
            HttpRequest healthz = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + probes.probesPort() + "/healthz"))
                    .timeout(Duration.ofMinutes(1))
                    .build();
            assertThat(http.send(healthz, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
            cluster.start();
            await(() -> cluster.fault().isPresent());
            assertThat(http.send(healthz, BodyHandlers.ofString()).statusCode()).isEqualTo(503);
        }
    }

    @Test
    void leaderCandidateWaitsUntilTheInformersHaveSynced() throws Exception {
        FutureTask<Boolean> synced = new FutureTask<>(() -> {
            cluster.awaitSynced();
            return cluster.synced();
        });
        Thread candidate = Thread.ofPlatform().daemon().start(synced);
        await(() -> synced.isDone() || candidate.getState() == Thread.State.TIMED_WAITING);
        cluster.start();
        await(synced::isDone);
        assertThat(synced.get()).isTrue();
    }
}
