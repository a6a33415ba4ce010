package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Namespaces;
import dev.fusebox.harness.cluster.NodeFaultInjector;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.CpuWaits;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.harness.observe.LoggedNotice;
import dev.fusebox.harness.observe.MemberView;
import dev.fusebox.harness.observe.NodeLogs;
import dev.fusebox.harness.observe.PodReport;
import dev.fusebox.harness.observe.SampleLog;
import dev.fusebox.harness.trial.Trial;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/** The sample's group in its own namespace, with a watch on its status. Closing it deletes the namespace. */
final class TestGroup implements AutoCloseable {
    /** The timeout of every wait. Six pods need most of a minute to start on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final Set<String> ALARMS = Set.of(LoggedNotice.BURNT, LoggedNotice.SUSPECTED, LoggedNotice.FAILED);
    private static final int LOG_SECONDS = 3600;
    private static final Duration POLL = Duration.ofMillis(400);
    /** Half of the sample's heartbeat interval. The protocol counts a longer delay as a stall of the agent. */
    private static final Duration DELAY = Duration.ofMillis(100);
    /** The time from a member's silence to the notice of its suspicion. */
    private static final Duration SUSPICION = Duration.ofSeconds(2);

    private static final Duration SAMPLING_DELAY = Duration.ofMillis(500);

    final ClusterFixture fixture;
    final SampleWorkload workload;
    final GroupWatch watch;
    final MemberView view;

    TestGroup(ClusterFixture fixture, String namespace, int members) {
        this(fixture, namespace, members, item -> {});
    }

    /** Passes each object to {@code change} before it is created. Detection is patient unless that changes it. */
    TestGroup(ClusterFixture fixture, String namespace, int members, Consumer<HasMetadata> change) {
        this(fixture, namespace, members, SampleWorkload.Owner.DEPLOYMENT, change);
    }

    /** Also selects the kind of workload. */
    TestGroup(
            ClusterFixture fixture,
            String namespace,
            int members,
            SampleWorkload.Owner owner,
            Consumer<HasMetadata> change) {
        this.fixture = fixture;
        this.workload = new SampleWorkload(fixture.access().client(), fixture.root(), namespace, owner);
        // An earlier run may have left the namespace behind.
        workload.delete();
        awaitReadyNodes(fixture);
        workload.apply(members, item -> {
            patient(item);
            change.accept(item);
        });
        this.watch = new GroupWatch(fixture.access().client(), namespace, SampleWorkload.NAME);
        this.view = new MemberView(fixture.access().client(), namespace);
    }

    /** Nodes return one by one after an earlier test's fault, and the first of them would get all pods. */
    private static void awaitReadyNodes(ClusterFixture fixture) {
        Awaitility.await("all nodes are ready")
                .atMost(TIMEOUT)
                .until(() -> fixture.access().client().nodes().list().getItems().stream()
                        .allMatch(node -> Readiness.isNodeReady(node)
                                && node.getSpec().getTaints().stream()
                                        .noneMatch(taint ->
                                                taint.getKey().matches("node.kubernetes.io/(unreachable|not-ready)"))));
    }

    /** Adds the timeouts of the profile training, so that a busy machine burns no fuse. A kill still does at once. */
    static void patient(HasMetadata item) {
        if (item instanceof GenericKubernetesResource group) {
            Map<String, Object> own = group.get("spec", "detection");
            Map<String, Object> detection = own == null ? new HashMap<>() : new HashMap<>(own);
            detection.put("suspicionTimeoutMilliseconds", 10_000);
            detection.put("unresponsiveTimeoutMilliseconds", 60_000);
            detection.put("refusedTimeoutMilliseconds", 0);
            SampleWorkload.setSpec(item, "detection", detection);
        }
    }

    /** Restores the default timeouts of a FailureGroup, for a test whose subject is detection. */
    static void defaultDetection(HasMetadata item) {
        SampleWorkload.setSpec(item, "detection", Map.of());
    }

    Trial trial() {
        return new Trial(new NodeFaultInjector(fixture.cluster()), workload, view, watch);
    }

    /** Waits until the group is intact and every member's application knows this epoch. */
    GroupState awaitIntact(int members) {
        return awaitIntactFrom(0, members);
    }

    /** Like {@link #awaitIntact}, in an epoch after that of the given state. */
    GroupState awaitIntactAfter(GroupState before, int members) {
        return awaitIntactFrom(before.epoch() + 1, members);
    }

    /** Returns the applications' logs as the nodes store them, for use while the API server is stopped. */
    NodeLogs nodeLogs() {
        return new NodeLogs(fixture.cluster().nodesFolder(), workload.namespace());
    }

    private boolean applicationsKnow(long epoch, int members) {
        List<MemberPod> pods = workload.pods();
        long knowing = logs(pods).stream()
                .flatMap(log -> log.first(LoggedNotice.INTACT, watch.name(), epoch).stream())
                .count();
        return pods.size() == members && knowing == members;
    }

    private GroupState awaitIntactFrom(long epoch, int members) {
        try {
            Supplier<GroupState> intact = () -> watch.await(
                    "intact with " + members + " members",
                    state -> state.epoch() >= epoch && state.isIntact(members),
                    TIMEOUT);
            var unused = intact.get();
            // An application starts after its agent, and a fault before that would go unnoticed.
            BooleanSupplier known = () -> applicationsKnow(intact.get().epoch(), members);
            Poll.until("known to all applications", TIMEOUT, POLL, known);
            return intact.get();
        } catch (CommandFailure late) {
            throw new CommandFailure(
                    late.getMessage() + PodReport.of(fixture.access().client(), workload.namespace()), late);
        }
    }

    List<SampleLog> logs(List<MemberPod> pods) {
        return view.logs(pods, LOG_SECONDS);
    }

    /** Returns the burns, failures and suspicions of this epoch that these applications logged. */
    List<LoggedNotice> alarms(List<MemberPod> pods, long epoch) {
        return logs(pods).stream()
                .flatMap(log -> log.notices().stream())
                .filter(notice -> notice.epoch() == epoch && ALARMS.contains(notice.event()))
                .toList();
    }

    /**
     * Asserts that neither the status nor an application saw a burn or a suspicion since the given state. A suspicion
     * is correct, and only printed, if an agent had just waited for a CPU for more than half a heartbeat interval.
     *
     * @return whether there was such a correct suspicion
     */
    boolean assertUndisturbed(GroupState since) {
        List<LoggedNotice> causedByStarvation = new ArrayList<>();
        List<LoggedNotice> falseAlarms = new ArrayList<>();
        for (LoggedNotice notice : alarms(workload.pods(), since.epoch())) {
            Optional<CpuWaits.Starved> starved =
                    notice.event().equals(LoggedNotice.SUSPECTED) ? starved(notice) : Optional.empty();
            starved.ifPresent(agent -> System.out.println(workload.namespace() + ": suspicion after "
                    + Duration.ofNanos(agent.nanos()).toMillis() + " ms in which the agent of " + agent.pod()
                    + " waited for a CPU: " + notice));
            (starved.isPresent() ? causedByStarvation : falseAlarms).add(notice);
        }
        assertThat(falseAlarms).as("false alarms").isEmpty();
        assertThat(watch.states())
                .filteredOn(state -> state.arrivedNanos() >= since.arrivedNanos())
                .allSatisfy(state -> {
                    assertThat(state.epoch()).isEqualTo(since.epoch());
                    assertThat(state.fuse()).isEqualTo(GroupState.INTACT);
                    if (causedByStarvation.isEmpty()) {
                        assertThat(state.suspected()).isZero();
                    }
                });
        return !causedByStarvation.isEmpty();
    }

    /** Searches a window around the notification: a busy machine also delays the application and the sampler. */
    private Optional<CpuWaits.Starved> starved(LoggedNotice notice) {
        return fixture.waits()
                .worst(
                        workload.namespace(),
                        notice.atNanos() - SUSPICION.toNanos(),
                        notice.atNanos() + SAMPLING_DELAY.toNanos())
                .filter(agent -> agent.nanos() >= DELAY.toNanos());
    }

    @Override
    public void close() {
        watch.close();
        Namespaces.discard(fixture.access().client(), workload.namespace());
    }
}
