package dev.fusebox.operator.workload;

import static dev.fusebox.operator.facts.BuiltInProfile.SERVING;
import static dev.fusebox.operator.facts.BuiltInProfile.TRAINING;
import static dev.fusebox.operator.facts.BuiltInProfile.UNATTENDED;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.PatientTimeouts;
import dev.fusebox.operator.facts.Unattended;
import java.util.List;

/**
 * A FailureGroupProfile. A built-in profile is one that has only the field extends.
 *
 * @param spec which the API server validates; must not be changed
 * @param unattended whether the replacements that it asks for are in effect
 */
public record Profile(JsonNode spec, Unattended unattended) {
    private static final String LIFELESS = "burnWhenLifelessAfterSeconds";
    private static final String PROGRESS_LIMIT = "maxSecondsWithoutProgress";

    /** A job that fails on Friday evening can still be looked into on Monday. */
    private static final int UNATTENDED_KEEP_SECONDS = 3 * 24 * 60 * 60;

    /** Reads the spec of a FailureGroupProfile. */
    public static Profile of(JsonNode spec) {
        return new Profile(
                spec,
                spec.path("extends").asText().equals(UNATTENDED.text()) ? Unattended.ACTIVE : Unattended.NOT_ASKED);
    }

    static Profile builtIn(BuiltInProfile profile) {
        return of(JsonNodeFactory.instance.objectNode().put("extends", profile.text()));
    }

    /** Returns the profile as it applies in a namespace that the chart's unattended.namespaces does not name. */
    Profile withoutGrant() {
        return unattended == Unattended.ACTIVE ? new Profile(spec, Unattended.NOT_GRANTED) : this;
    }

    List<String> groupBy() {
        return spec.path("groupBy").valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the size of a group that is formed by groupBy; 0 if the pods must state it. */
    int size() {
        return spec.path("size").asInt();
    }

    /** Returns whether a pod is ready only while its group is intact. */
    boolean readiness() {
        return spec.path("readiness").asBoolean(isBasedOn(SERVING));
    }

    /** Returns for how long a group with incidents stays after its workload has gone; 0 if it goes at once. */
    int keepAfterEndSeconds() {
        return spec.path("keepAfterEndSeconds").asInt(unattended == Unattended.ACTIVE ? UNATTENDED_KEEP_SECONDS : 0);
    }

    boolean isForServers() {
        return isBasedOn(SERVING);
    }

    boolean hasReadinessOfServing() {
        return isBasedOn(SERVING) && !spec.has("readiness");
    }

    boolean asksForReplacements() {
        return spec.at("/remediation/replace").asBoolean(isBasedOn(UNATTENDED));
    }

    /** Returns new fields for a FailureGroup's spec. */
    ObjectNode settings() {
        ObjectNode settings = inherited();
        merge(spec.deepCopy(), settings);
        if (unattended == Unattended.NOT_GRANTED) {
            // Without the inherited fields, its own would select other repairs than its author meant. The limit selects
            // none.
            settings.withObjectProperty("remediation").retain(PROGRESS_LIMIT);
        } else if (!asksForReplacements()) {
            settings.withObjectProperty("remediation").remove("replace");
        }
        return settings.retain("detection", "onLeave", "fate", "reform", "remediation");
    }

    private static void merge(JsonNode own, ObjectNode inherited) {
        own.forEachEntry((name, value) -> {
            if (value.isObject()) {
                merge(value, inherited.withObjectProperty(name));
            } else {
                inherited.set(name, value);
            }
        });
    }

    /** docs/guides/tuning.md explains the timeouts. The definition of profiles has no defaults for these fields. */
    private ObjectNode inherited() {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        if (isBasedOn(TRAINING) || isBasedOn(UNATTENDED)) {
            int frozenMilliseconds = unattended == Unattended.ACTIVE ? 30_000 : PatientTimeouts.JOB_MILLISECONDS;
            settings.putObject("detection")
                    .put("suspicionTimeoutMilliseconds", PatientTimeouts.SUSPICION_MILLISECONDS)
                    .put("unresponsiveTimeoutMilliseconds", frozenMilliseconds)
                    .put("refusedTimeoutMilliseconds", 0);
        }
        if (unattended == Unattended.ACTIVE) {
            settings.withObject("/detection/hang").put(LIFELESS, 120);
            settings.putObject("remediation")
                    .put("mode", "Enforce")
                    .put("replace", true)
                    .put("podAction", "None")
                    .put("nodeAction", "Taint")
                    .put("maxActions", 100)
                    .put("minIntervalSeconds", 0);
        }
        return settings;
    }

    private boolean isBasedOn(BuiltInProfile builtIn) {
        return spec.path("extends").asText().equals(builtIn.text());
    }
}
