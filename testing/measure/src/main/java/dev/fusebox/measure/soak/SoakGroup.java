package dev.fusebox.measure.soak;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A workload in its own namespace, with a FailureGroup that allows repairs. */
final class SoakGroup implements AutoCloseable {
    /** The timeout of waits. Pods need most of a minute to start when the CPUs are busy. */
    static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final Set<String> FINISHED = Set.of("Succeeded", "Failed");
    private static final Duration KUBECTL = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(500);

    private final ClusterAccess access;
    private final EventLog eventLog;
    private final SampleWorkload workload;
    private final int members;
    private final Consumer<HasMetadata> application;
    private GroupWatch watch;

    /** Starts the group without waiting for it to form. */
    SoakGroup(ClusterAccess access, EventLog eventLog, String namespace, SampleWorkload.Owner owner, int members) {
        this(access, eventLog, namespace, owner, members, SoakGroup::runShell);
    }

    SoakGroup(
            ClusterAccess access,
            EventLog eventLog,
            String namespace,
            SampleWorkload.Owner owner,
            int members,
            Consumer<HasMetadata> application) {
        this.application = application;
        this.access = access;
        this.eventLog = eventLog;
        this.workload = new SampleWorkload(access.client(), access.root(), namespace, owner);
        this.members = members;
        workload.delete();
        this.watch = watch();
        apply();
    }

    /** Creates the missing objects. */
    private void apply() {
        eventLog.groupCreated(namespace());
        workload.apply(members, application.andThen(SoakGroup::change));
    }

    /** Enables repairs and installs the worker application; all other settings keep their defaults. */
    private static void change(HasMetadata item) {
        SampleWorkload.setSpec(
                item, "remediation", Map.of("mode", "Enforce", "nodeAction", "Cordon", "maxActions", 50));
    }

    private static void runShell(HasMetadata item) {
        if (item instanceof Deployment deployment) {
            ShellWorker.into(deployment.getSpec().getTemplate().getSpec());
        }
    }

    SampleWorkload workload() {
        return workload;
    }

    String namespace() {
        return workload.namespace();
    }

    /** Returns the running and pending pods, ordered by node and name. */
    List<MemberPod> pods() {
        return workload.pods(pod -> !FINISHED.contains(pod.getStatus().getPhase()));
    }

    GroupState newest() {
        return watch.newest().orElseThrow(() -> new CommandFailure(watch.name() + " has no status"));
    }

    /** Waits until the group is intact in that epoch or a later one, with its current pods. */
    GroupState awaitIntact(long epoch) {
        return watch.await(
                "whole with " + members + " from epoch " + epoch + " on",
                state -> state.epoch() >= epoch && state.isIntact(members) && pods().size() == members,
                TIMEOUT);
    }

    /** Waits until its status shows that this epoch is over. */
    void awaitBurnt(long epoch) {
        watch.await("burnt in epoch " + epoch, state -> state.showsBurnOf(epoch), TIMEOUT);
    }

    /** Applies a planned change, waits until the group is intact again, and records any burn. */
    GroupState change(Runnable plan) {
        GroupState before = newest();
        plan.run();
        GroupState after = awaitIntact(before.epoch());
        after.incidents().stream()
                .filter(incident -> incident.epoch() >= before.epoch())
                .forEach(incident -> eventLog.burnt(
                        namespace() + " in epoch " + incident.epoch() + " by a planned change: " + incident.cause()));
        return after;
    }

    /** Returns each burn that a status has shown so far, with its first cause. */
    List<String> burns() {
        Map<Long, String> causes = new TreeMap<>();
        watch.states().stream()
                .flatMap(state -> state.incidents().stream())
                .forEach(incident -> causes.putIfAbsent(
                        incident.epoch(), namespace() + " in epoch " + incident.epoch() + ": " + incident.cause()));
        return List.copyOf(causes.values());
    }

    /** Makes the pod's application exit with that status. */
    void end(MemberPod pod, int status) {
        // A member counts as soon as its agent runs, and its application starts later.
        kubectl("wait", "--for=condition=Ready", "pod/" + pod.name(), "--timeout=120s");
        List<String> words =
                new ArrayList<>(List.of("exec", pod.name(), "--container", SampleWorkload.APPLICATION, "--"));
        words.addAll(ShellWorker.end(status));
        kubectl(words.toArray(String[]::new));
    }

    /** Runs kubectl in the group's namespace. */
    String kubectl(String... words) {
        List<String> all = new ArrayList<>(List.of("--namespace", namespace()));
        all.addAll(List.of(words));
        return access.kubectl(all.toArray(String[]::new)).run(KUBECTL);
    }

    /** Deletes the FailureGroup alone, and returns when it is gone. */
    void deleteGroup() {
        kubectl("delete", "failuregroup", SampleWorkload.NAME, "--timeout=60s");
        eventLog.groupDeleted(namespace());
    }

    /** Recreates the deleted objects, and restarts the watch. */
    void renew() {
        watch.close();
        watch = watch();
        apply();
    }

    private GroupWatch watch() {
        return new GroupWatch(access.client(), namespace(), SampleWorkload.NAME);
    }

    /** Waits for something that no status of the group shows. */
    static void await(String what, Duration deadline, BooleanSupplier condition) {
        Poll.until(what, deadline, POLL, condition);
    }

    /** Deletes it with its namespace. */
    @Override
    public void close() {
        watch.close();
        workload.delete();
        eventLog.groupDeleted(namespace());
    }
}
