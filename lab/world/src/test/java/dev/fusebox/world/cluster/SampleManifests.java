package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Reads the failure policies of the workloads in deploy/samples, so that the simulated jobs follow the samples. */
final class SampleManifests {
    private static final Path FOLDER = Path.of(System.getProperty("fusebox.root", "../.."), "deploy", "samples");
    private static final int DEFAULT_BACKOFF_LIMIT = 6;

    private SampleManifests() {}

    /** Returns the policy of the Job in that file. */
    static FailurePolicy ofJob(String file) {
        return policy(spec(file, "Job"), 0, true);
    }

    /** Returns the policy of the JobSet in that file, which has one replicated Job. */
    static FailurePolicy ofJobSet(String file) {
        JsonNode set = spec(file, "JobSet");
        return policy(
                set.requiredAt("/replicatedJobs/0/template/spec"),
                set.at("/failurePolicy/maxRestarts").asInt(),
                hasRule(set.path("failurePolicy"), "FailJobSet", "/onJobFailureReasons", "PodFailurePolicy"));
    }

    private static FailurePolicy policy(JsonNode job, int maxRestarts, boolean endsWithJob) {
        boolean perIndex = job.has("backoffLimitPerIndex");
        JsonNode ofPods = job.path("podFailurePolicy");
        String givenUp = String.valueOf(FailurePolicy.GIVEN_UP);
        return new FailurePolicy(
                job.requiredAt("/template/spec/restartPolicy").asText().equals("OnFailure"),
                job.path(perIndex ? "backoffLimitPerIndex" : "backoffLimit").asInt(DEFAULT_BACKOFF_LIMIT),
                perIndex,
                hasRule(ofPods, "Ignore", "/onPodConditions", "DisruptionTarget"),
                maxRestarts,
                endsWithJob && hasRule(ofPods, "FailJob", "/onExitCodes/values", givenUp));
    }

    /** Returns whether a rule with that action lists the value, or a condition of that type. */
    private static boolean hasRule(JsonNode policy, String action, String list, String value) {
        return policy.path("rules")
                .valueStream()
                .filter(rule -> rule.path("action").asText().equals(action))
                .flatMap(rule -> rule.at(list).valueStream())
                .anyMatch(entry -> entry.path("type").asText(entry.asText()).equals(value));
    }

    private static JsonNode spec(String file, String kind) {
        return documents(FOLDER.resolve(file)).stream()
                .filter(document -> document.path("kind").asText().equals(kind))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(FOLDER.resolve(file) + " has no " + kind))
                .required("spec");
    }

    private static List<JsonNode> documents(Path file) {
        try (MappingIterator<JsonNode> documents =
                new YAMLMapper().readerFor(JsonNode.class).readValues(file.toFile())) {
            return documents.readAll();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
