package dev.fusebox.operator.workload.sync;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import dev.fusebox.operator.workload.ExistingGroup;
import dev.fusebox.operator.workload.WorkloadEvents;
import dev.fusebox.operator.workload.WorkloadKind;
import java.util.concurrent.TimeUnit;

/**
 * Lets a created group go with its workload, but never while one of its pods runs.
 *
 * <p>The garbage collector deletes a workload's dependents while its pods still save, and a finalizer would block the
 * deletion of a namespace once the operator is gone. So a group has its owner reference only while it is idle, which
 * means that it selects no unfinished pod. If the workload is gone by then, the garbage collector deletes it at once.
 *
 * @param enabled whether groups by label are on. If not, the operator may only list pods and patch groups
 */
record GroupRemover(NamespaceApi api, boolean enabled) {
    /** The operator cannot ask an unknown controller whether the pods of a group will return. */
    static final long GROUP_BY_IDLE_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Takes a group with running pods away from the garbage collector. */
    Outcome protect(ExistingGroup group) {
        // Without updates of its size, a group could keep the pods of a smaller workload unready for ever.
        boolean dropsReadiness = !enabled && group.hasReadiness();
        if (!group.collectable() && !dropsReadiness) {
            return Outcome.SETTLED;
        }
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata =
                patch.putObject("metadata").put("uid", group.uid()).putNull("ownerReferences");
        if (dropsReadiness) {
            metadata.putObject("annotations").putNull(GroupSpec.READINESS);
        }
        return outcome(group, "change it", api.patch(group.name(), patch));
    }

    /**
     * Deletes an idle group that its workload no longer needs, and gives any other its owner reference.
     *
     * @param version the group's resource version. A new pod changes its status, so a late request is refused
     */
    Outcome release(ExistingGroup group, String version, long idleNanos) {
        boolean mayDelete = enabled
                && (group.kind() == WorkloadKind.LEADER_WORKER_SET
                        || (group.kind() == WorkloadKind.GROUP_BY && !group.paused()));
        // The owner reference comes first, so that a group that cannot be deleted still goes with its workload.
        if (group.collectable() && !(mayDelete && isSurplus(group, idleNanos))) {
            return mayDelete ? Outcome.RETRY : Outcome.SETTLED;
        }
        if (!api.confirmsNoPodRuns(group.selector())) {
            return Outcome.RETRY;
        }
        return group.collectable()
                ? outcome(group, "delete it", api.delete(group, version))
                : outcome(group, "set its owner", api.patch(group.name(), ownerPatch(group.owner(), version)));
    }

    /** Removes an ended group. Without the right to delete it, the garbage collector does that. */
    Outcome expire(ExistingGroup group, String version) {
        return enabled ? outcome(group, "delete it", api.delete(group, version)) : release(group, version, 0);
    }

    private boolean isSurplus(ExistingGroup group, long idleNanos) {
        return group.kind() == WorkloadKind.GROUP_BY
                ? idleNanos >= GROUP_BY_IDLE_NANOS
                : api.workload(group.kind(), group.owner().name())
                        .found()
                        .filter(group::isSurplusIn)
                        .isPresent();
    }

    private static ObjectNode ownerPatch(Owner owner, String version) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("metadata")
                .put("resourceVersion", version)
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", owner.apiVersion())
                .put("kind", owner.kind())
                .put("name", owner.name())
                .put("uid", owner.uid());
        return patch;
    }

    static Outcome outcome(ExistingGroup group, String action, Reply reply) {
        return reply.good()
                ? Outcome.SETTLED
                : Outcome.failed(
                        reply,
                        group.owner(),
                        WorkloadEvents.notUpdated(group.name(), NamespaceApi.failure(action, reply)));
    }
}
