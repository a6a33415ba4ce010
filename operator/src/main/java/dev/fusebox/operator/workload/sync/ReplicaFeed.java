package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.status.EventReason;
import dev.fusebox.operator.status.GroupEvent;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.NamespaceView;
import dev.fusebox.operator.workload.SelectedRoles;
import dev.fusebox.operator.workload.WantedReplicas;
import dev.fusebox.operator.workload.WorkloadPod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Tells the hub how many pods the workloads of a namespace's hand-written groups want. Not thread-safe. */
final class ReplicaFeed {
    /** While their pods do not change, the groups share one list of the workloads for this long. */
    private static final long LIST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final GroupEvent TOO_MANY = new GroupEvent(
            true,
            EventReason.TOO_MANY_WORKLOADS,
            "The namespace has more than " + NamespaceApi.MAX_WORKLOADS
                    + " StatefulSets or Deployments, so the operator knows only of those that have pods. The group is not Ready while its workload wants"
                    + " none. Move workloads to another namespace.");

    private final NamespaceApi api;
    private final Consumer<HubInput> hub;
    private final CachedRead<List<WantedReplicas>> all;

    /** The chart grants the right to read jobs only together with groups by label. */
    private final boolean mayReadJobs;

    private long passNanos;
    private long listedNanos;

    ReplicaFeed(NamespaceApi api, Consumer<HubInput> hub, boolean mayReadJobs) {
        this.mayReadJobs = mayReadJobs;
        this.api = api;
        this.hub = hub;
        this.all = new CachedRead<>(() -> {
            listedNanos = passNanos;
            return api.allReplicas();
        });
    }

    void beginPass(long nowNanos) {
        passNanos = nowNanos;
    }

    /**
     * Reads the workloads of the group's pods. A failed read leaves the hub with the last number.
     *
     * @param changed whether the group or its pods have changed, so that a list from an earlier pass may be wrong
     */
    Outcome read(ExistingGroup group, NamespaceView view, boolean changed) {
        List<WorkloadPod> pods = view.selectedBy(group.selector());
        // During a rollout, a Deployment's pods name it with the UIDs of several ReplicaSets.
        List<Owner> owners = pods.stream()
                .map(WorkloadPod::owner)
                .map(owner -> new Owner(owner.apiVersion(), owner.kind(), owner.name(), ""))
                .distinct()
                .toList();
        if (!owners.stream().allMatch(WantedReplicas::isKnownFor)) {
            return mayReadJobs && pods.stream().anyMatch(WorkloadPod::supervised)
                    ? readJobs(group, SelectedRoles.of(group.selector(), pods))
                    : send(group, OptionalInt.empty());
        }
        List<WantedReplicas> workloads = new ArrayList<>();
        for (Owner owner : owners) {
            Read<WantedReplicas> read = api.replicas(owner);
            if (read instanceof Read.Unknown<WantedReplicas>) {
                return Outcome.RETRY;
            }
            read.found().ifPresent(workloads::add);
        }
        OptionalInt wanted = WantedReplicas.sum(group.selector(), owners, workloads);
        if (!owners.isEmpty() && wanted.orElse(2) > 1) {
            return send(group, wanted);
        }
        // Only the list shows a workload that has no pod, such as the followers that a single leader waits for.
        if (changed ? listedNanos != passNanos : passNanos - listedNanos >= LIST_NANOS) {
            all.expire();
        }
        return switch (all.get()) {
            case Read.Found<List<WantedReplicas>> listed ->
                send(
                        group,
                        WantedReplicas.sum(
                                group.selector(), owners, WantedReplicas.updated(listed.value(), workloads)));
            case Read.Absent<List<WantedReplicas>> _ -> {
                send(group, wanted);
                yield new Outcome(
                        true,
                        new Owner("fusebox.dev/v1alpha1", "FailureGroup", group.name(), group.uid()),
                        Optional.of(TOO_MANY));
            }
            case Read.Unknown<List<WantedReplicas>> _ -> Outcome.RETRY;
        };
    }

    private Outcome readJobs(ExistingGroup group, List<SelectedRoles> jobs) {
        if (jobs.isEmpty() || !jobs.stream().allMatch(SelectedRoles::hasStatedSize)) {
            return send(group, OptionalInt.empty());
        }
        int sum = 0;
        for (SelectedRoles job : jobs) {
            Read<JsonNode> read = api.workload(job.key().kind(), job.key().name());
            if (read instanceof Read.Unknown<JsonNode>) {
                return Outcome.RETRY;
            }
            OptionalInt size = read.found().map(job::size).orElse(OptionalInt.empty());
            if (size.isEmpty()) {
                return send(group, size);
            }
            sum += size.getAsInt();
        }
        return send(group, OptionalInt.empty(), OptionalInt.of(sum));
    }

    private Outcome send(ExistingGroup group, OptionalInt wanted) {
        return send(group, wanted, wanted);
    }

    private Outcome send(ExistingGroup group, OptionalInt wanted, OptionalInt size) {
        hub.accept(new HubInput.ReplicasRead(api.namespace() + "/" + group.name(), group.uid(), wanted, size));
        return Outcome.SETTLED;
    }
}
