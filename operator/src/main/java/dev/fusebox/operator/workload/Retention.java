package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.requests.Read;
import dev.fusebox.operator.status.EndedGroup;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides when a created group ends, and for how long it is kept after that. Pure. */
public final class Retention {
    /** The annotation that holds the profile's keepAfterEndSeconds. */
    static final String KEEP_SECONDS = "fusebox.dev/keep-after-end-seconds";

    /** Each ended group takes room in etcd and in the cache of every replica. */
    static final int MAX_PER_NAMESPACE = 50;

    private Retention() {}

    /** Returns whether the group is to outlive its workload if it has incidents. */
    public static boolean isAskedFor(ExistingGroup group) {
        // The pods of a paused groupBy group may return at any time, and must find the pause.
        return keepSeconds(group) > 0 && !(group.kind() == WorkloadKind.GROUP_BY && group.paused());
    }

    /** Returns whether a read of the group's workload shows that its run has gone, or is being deleted. */
    public static boolean hasGone(ExistingGroup group, Read<JsonNode> read) {
        return read instanceof Read.Absent<JsonNode>
                || read.found()
                        .filter(object -> isDeleted(object) || !isOwner(group, object))
                        .isPresent();
    }

    /** Returns whether a new workload has taken the name of the group's own. */
    public static boolean isSucceeded(ExistingGroup group, Read<JsonNode> read) {
        return read.found()
                .filter(object -> !isDeleted(object) && !isOwner(group, object))
                .isPresent();
    }

    /** Returns the merge patch that ends a group. The added requirement hides all pods from it, for every reader. */
    public static ObjectNode endPatch(ExistingGroup group, Instant now) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        ObjectNode metadata = patch.putObject("metadata").put("uid", group.uid());
        metadata.putObject("labels").put(EndedGroup.KEY, "true");
        metadata.putObject("annotations")
                .put(EndedGroup.KEY, now.truncatedTo(ChronoUnit.SECONDS).toString());
        patch.withObject("/spec/selector/matchLabels").put(EndedGroup.KEY, "true");
        return patch;
    }

    /** Returns those of a namespace's ended groups whose time is up, and the oldest beyond the limit. */
    public static List<ExistingGroup> expired(List<ExistingGroup> ended, Instant now) {
        List<ExistingGroup> inTime = ended.stream()
                .filter(group -> !isOverdue(group, now))
                .sorted(Comparator.comparing(
                                (ExistingGroup group) -> endedAt(group).orElse(Instant.MIN))
                        .thenComparing(ExistingGroup::name))
                .toList();
        return Stream.concat(
                        ended.stream().filter(group -> isOverdue(group, now)),
                        inTime.stream().limit(Math.max(0, inTime.size() - MAX_PER_NAMESPACE)))
                .toList();
    }

    private static boolean isOverdue(ExistingGroup group, Instant now) {
        return endedAt(group)
                .filter(at -> Duration.between(at, now).toSeconds() >= keepSeconds(group))
                .isPresent();
    }

    /** A group whose annotation is damaged stays until the limit is reached. */
    private static Optional<Instant> endedAt(ExistingGroup group) {
        try {
            return Optional.of(Instant.parse(group.annotations().getOrDefault(EndedGroup.KEY, "")));
        } catch (DateTimeParseException damaged) {
            return Optional.empty();
        }
    }

    private static int keepSeconds(ExistingGroup group) {
        return WorkloadPod.number(group.annotations().getOrDefault(KEEP_SECONDS, ""));
    }

    private static boolean isOwner(ExistingGroup group, JsonNode object) {
        return object.at("/metadata/uid").asText().equals(group.owner().uid());
    }

    private static boolean isDeleted(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
