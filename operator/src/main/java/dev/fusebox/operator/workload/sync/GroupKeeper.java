package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.GroupHistory;
import dev.fusebox.operator.workload.NamespaceView;
import dev.fusebox.operator.workload.Retention;
import dev.fusebox.operator.workload.WorkloadKind;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Keeps a created group with incidents after its workload has gone, if its profile asks for that. Not thread-safe.
 *
 * <p>Such a group gets no owner reference, because the garbage collector would delete it with the workload. So this
 * class asks for the workload until that has gone, and then ends the group. All other groups go to the {@link
 * GroupRemover}.
 */
final class GroupKeeper {
    /** Time for the status to show that the pods have ended. A new leader writes none for 35 s. */
    private static final long STATUS_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** A finished job may stay for months, so after this time its workload is read as seldom as a running one. */
    private static final long ATTENTIVE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final NamespaceApi api;
    private final GroupRemover remover;
    private final Supplier<Instant> wall;

    /** UIDs of the idle groups that are held back from the garbage collector. */
    private final Set<String> held = new HashSet<>();

    /** UIDs of the groups that have made way for a new run, for as long as the cache may show them as running. */
    private final Set<String> succeeded = new HashSet<>();

    GroupKeeper(NamespaceApi api, GroupRemover remover, Supplier<Instant> wall) {
        this.api = api;
        this.remover = remover;
        this.wall = wall;
    }

    /** Does for an idle group what {@link GroupRemover#release} does, unless the group is to be kept. */
    Outcome release(ExistingGroup group, GroupHistory history, String version, long idleNanos) {
        boolean awaitsStatus = !history.complete() && idleNanos < STATUS_NANOS;
        if (!remover.enabled()
                || !Retention.isAskedFor(group)
                || group.collectable()
                || !(awaitsStatus || history.hasIncidents())) {
            held.remove(group.uid());
            return remover.release(group, version, idleNanos);
        }
        held.add(group.uid());
        if (awaitsStatus) {
            return Outcome.RETRY;
        }
        if (!hasGone(group, idleNanos)) {
            return idleNanos < ATTENTIVE_NANOS ? Outcome.RETRY : Outcome.SETTLED;
        }
        if (!api.confirmsNoPodRuns(group.selector())) {
            return Outcome.RETRY;
        }
        ObjectNode patch = Retention.endPatch(group, wall.get());
        patch.withObjectProperty("metadata").put("resourceVersion", version);
        return GroupRemover.outcome(group, "keep it after its workload", api.patch(group.name(), patch));
    }

    private boolean hasGone(ExistingGroup group, long idleNanos) {
        WorkloadKind kind = group.ownerKind();
        if (group.kind() == WorkloadKind.GROUP_BY && idleNanos >= GroupRemover.GROUP_BY_IDLE_NANOS) {
            return true;
        }
        if (!kind.isKnown()) {
            return false;
        }
        Read<JsonNode> read = api.workload(kind, group.owner().name());
        return Retention.hasGone(group, read)
                || (group.kind() == WorkloadKind.LEADER_WORKER_SET
                        && read.found().filter(group::isSurplusIn).isPresent());
    }

    /**
     * Ends each held group that selects the first pods of a new workload of its name, which then gets its own group. If
     * a request fails, the new workload takes over the old group, so it never waits.
     *
     * @param running the cached groups that have not ended
     * @return those that remain
     */
    List<ExistingGroup> makeWay(List<ExistingGroup> running, NamespaceView view) {
        Set<String> uids = running.stream().map(ExistingGroup::uid).collect(Collectors.toSet());
        held.retainAll(uids);
        succeeded.retainAll(uids);
        for (ExistingGroup group : running) {
            if (held.contains(group.uid()) && !view.selectedBy(group.selector()).isEmpty()) {
                held.remove(group.uid());
                if (Retention.isSucceeded(
                                group, api.workload(group.kind(), group.owner().name()))
                        && api.patch(group.name(), Retention.endPatch(group, wall.get()))
                                .good()) {
                    succeeded.add(group.uid());
                }
            }
        }
        return running.stream()
                .filter(group -> !succeeded.contains(group.uid()))
                .toList();
    }
}
