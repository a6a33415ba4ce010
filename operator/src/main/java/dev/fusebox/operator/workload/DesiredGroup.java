package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.kubernetes.readers.AppliedSettings;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The FailureGroup that a workload needs, as a new object or as a patch.
 *
 * <p>An annotation records the settings that the operator last applied, as {@code kubectl apply} does. A patch holds
 * only those that have changed since, so it undoes neither a pause nor another change by a person.
 */
record DesiredGroup(Workload workload, Owner owner, Membership membership, boolean readiness) {
    private static final int MAX_NAME_LENGTH = 63;
    private static final int HASH_LENGTH = 8;

    /**
     * Returns a name that is the same in each attempt, so that no group is created twice. A replica that returns gets a
     * new name, because the hub would let a group with a used one wait for the fence time.
     */
    String name(String firstPodUid) {
        WorkloadKey key = workload.key();
        boolean mayReturn = key.kind() == WorkloadKind.LEADER_WORKER_SET || key.kind() == WorkloadKind.GROUP_BY;
        String run =
                (mayReturn ? firstPodUid : owner.uid()) + membership.selector().text();
        String hash = UUID.nameUUIDFromBytes(run.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, HASH_LENGTH);
        String replica = key.kind().isKnown() ? key.labels().getOrDefault(WorkloadKey.REPLICA_INDEX, "") : "";
        return dnsLabel(key.name() + "-" + replica, MAX_NAME_LENGTH - HASH_LENGTH - 1) + "-" + hash;
    }

    /** Returns the object to create. It has no owner reference, because its pods run. */
    ObjectNode document(String name) {
        ObjectNode spec = settings(object());
        ObjectNode group = object().put("apiVersion", "fusebox.dev/v1alpha1").put("kind", "FailureGroup");
        ObjectNode metadata = group.putObject("metadata").put("name", name);
        metadata.putObject("labels")
                .put(ExistingGroup.PROFILE, workload.profileName())
                .put("fusebox.dev/workload", dnsLabel(workload.key().name(), MAX_NAME_LENGTH));
        ObjectNode annotations = annotations(spec).put(GroupSpec.RANKS, "controller");
        if (workload.key().kind() == WorkloadKind.GROUP_BY) {
            annotations.put(
                    ExistingGroup.GROUPED_BY,
                    String.join(",", new TreeSet<>(workload.key().labels().keySet())));
        }
        metadata.set("annotations", annotations);
        spec.set("selector", membership.selector().json());
        group.set("spec", spec);
        return group;
    }

    /** Returns the merge patch that brings the group up to date; empty if it is. */
    Optional<ObjectNode> patch(ExistingGroup group) {
        ObjectNode applied = AppliedSettings.in(group.annotations());
        ObjectNode spec = settings(applied);
        ObjectNode before = object();
        group.annotations().forEach(before::put);
        before.retain(ExistingGroup.OWNER, AppliedSettings.ANNOTATION, GroupSpec.READINESS);
        if (workload.profile().found().isPresent()) {
            Optional.ofNullable(group.annotations().get(Unattended.ANNOTATION))
                    .ifPresent(state -> before.put(Unattended.ANNOTATION, state));
            Optional.ofNullable(group.annotations().get(GroupSpec.READINESS_BY))
                    .ifPresent(basis -> before.put(GroupSpec.READINESS_BY, basis));
            Optional.ofNullable(group.annotations().get(Retention.KEEP_SECONDS))
                    .ifPresent(seconds -> before.put(Retention.KEEP_SECONDS, seconds));
        }
        ObjectNode changes = difference(applied, spec);
        ObjectNode annotations = difference(before, annotations(spec));
        String profile = workload.profile().found().isPresent() ? workload.profileName() : group.profile();
        if (annotations.isEmpty() && changes.isEmpty() && profile.equals(group.profile())) {
            return Optional.empty();
        }
        ObjectNode patch = object();
        ObjectNode metadata = patch.putObject("metadata").put("uid", group.uid());
        metadata.putObject("labels").put(ExistingGroup.PROFILE, profile);
        metadata.set("annotations", annotations);
        patch.set("spec", changes);
        return Optional.of(patch);
    }

    /** Returns the spec without its selector. An unknown profile or size leaves the applied one in place. */
    private ObjectNode settings(ObjectNode applied) {
        ObjectNode spec = workload.profile()
                .found()
                .map(Profile::settings)
                .orElse(applied)
                .deepCopy();
        // Both blocks are always present, because a patch that removed one would also remove a person's changes in it.
        spec.withObjectProperty("detection");
        spec.withObjectProperty("remediation").remove("pauseRequests");
        if (membership.obstacle().isEmpty()) {
            spec.put("minMembers", membership.size());
        } else if (applied.has("minMembers")) {
            spec.set("minMembers", applied.path("minMembers"));
        }
        return spec;
    }

    private ObjectNode annotations(ObjectNode spec) {
        ObjectNode annotations = object().put(
                        ExistingGroup.OWNER,
                        String.join(" ", owner.apiVersion(), owner.kind(), owner.name(), owner.uid()))
                .put(AppliedSettings.ANNOTATION, spec.toString());
        workload.profile()
                .found()
                .map(Profile::unattended)
                .filter(state -> state != Unattended.NOT_ASKED)
                .ifPresent(state -> annotations.put(Unattended.ANNOTATION, state.text()));
        workload.profile()
                .found()
                .map(Profile::keepAfterEndSeconds)
                .filter(seconds -> seconds > 0)
                .ifPresent(seconds -> annotations.put(Retention.KEEP_SECONDS, seconds.toString()));
        if (readiness
                && workload.profile().found().filter(Profile::isForServers).isPresent()) {
            annotations.put(GroupSpec.READINESS_BY, "connections");
        }
        return readiness ? annotations.put(GroupSpec.READINESS, "group") : annotations;
    }

    /** Returns the JSON merge patch (RFC 7386) between two objects. */
    private static ObjectNode difference(JsonNode before, JsonNode after) {
        ObjectNode patch = object();
        before.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> !after.has(name))
                .forEach(patch::putNull);
        after.forEachEntry((name, value) -> {
            JsonNode old = before.path(name);
            if (!value.equals(old)) {
                patch.set(name, old.isObject() && value.isObject() ? difference(old, value) : value);
            }
        });
        return patch;
    }

    private static String dnsLabel(String text, int maxLength) {
        String allowed = text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-");
        String label =
                allowed.substring(0, Math.min(maxLength, allowed.length())).replaceAll("^-+|-+$", "");
        return label.isEmpty() ? "group" : label;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
