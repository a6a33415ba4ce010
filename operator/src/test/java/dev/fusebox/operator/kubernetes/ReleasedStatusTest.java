package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.Recording;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubEffect;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.readers.NodeReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.rules.Grants;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A new leader takes over the groups that each release has left, and writes their status for the first time. */
class ReleasedStatusTest {
    private static final long TICK_NANOS = 200_000_000L;
    private static final int MAX_TICKS = 300;

    /** The fields that describe the past. The others describe the present, and each leader composes them anew. */
    private static final List<String> PAST =
            List.of("epoch", "fuse", "incidents", "suspects", "lastAction", "timeLost", "runTime", "fence", "recovery");

    /** Only the first release wrote these explanations. Nothing has read them since. */
    private static final String RETIRED =
            "/incidents/\\d+/(origin|rules/.*)|/suspects/\\d+/(channels/.*|voters/\\d+/phiMilli)";

    /**
     * What a leader intends to do about a suspect, and what holds it back, are part of the present. The newest
     * incident's message is composed anew from that and from the incident's other fields.
     */
    private static final String DECISION = "/suspects/\\d+/(action|blockedBy)|/incidents/0/(result|message)";

    static Stream<Arguments> groups() throws IOException {
        List<Arguments> groups = new ArrayList<>();
        for (Recording recording : Recording.all()) {
            List<String> scenarios = new ArrayList<>(List.of("service-cordon", "service-taint", "service-template"));
            if (recording.isSince("0.3.0")) {
                scenarios.add("job-interrupted");
            }
            if (recording.isSince("0.4.0")) {
                scenarios.add("job-recovered");
            }
            scenarios.forEach(scenario -> groups.add(Arguments.of(recording, scenario)));
        }
        return groups.stream();
    }

    static List<Recording> withJobs() throws IOException {
        return Recording.since("0.3.0");
    }

    @ParameterizedTest
    @MethodSource("groups")
    void firstStatusWriteKeepsThePastOfEachReleasesGroup(Recording recording, String scenario) {
        JsonNode stored = recording.group(scenario).path("status");
        // A leader closes the case of a pod that is terminating.
        for (ObjectNode pod : recording.objects(scenario, "pods")) {
            if (pod.path("metadata").has("deletionTimestamp")) {
                stored.withArrayProperty("suspects")
                        .removeIf(one -> one.path("podUID").equals(pod.at("/metadata/uid")));
            }
        }

        JsonNode written = firstWrite(recording, scenario);

        assertThat(stored.path("incidents")).isNotEmpty();
        assertThat(PAST.stream().flatMap(field -> leaves("/" + field, stored.path(field))))
                .filteredOn(path -> !path.matches(RETIRED) && !path.matches(DECISION))
                .filteredOn(path -> !written.at(path).equals(stored.at(path)))
                .map(path -> path + " was " + stored.at(path) + ", is " + written.at(path))
                .isEmpty();
    }

    /** Without these fields in the recordings, the test above would not cover them. */
    @ParameterizedTest
    @MethodSource("withJobs")
    void recordedJobHasEachKindOfMemoryThatItsReleaseKeeps(Recording recording) {
        JsonNode status = recording.group("job-interrupted").path("status");

        assertThat(status.at("/timeLost/interruptions").asInt()).isPositive();
        assertThat(status.at("/timeLost/ongoing/since").asText()).isNotEmpty();
        assertThat(status.path("incidents").findValue("firstError") != null).isEqualTo(recording.isSince("0.4.0"));
        assertThat(status.at("/fence/pods").isTextual()).isEqualTo(recording.isSince("0.5.0"));
        assertThat(status.at("/recovery/attempts").size() > 1).isEqualTo(recording.isSince("0.5.0"));
    }

    /** Returns the status that a leader applies first. No agent has attached to it yet. */
    private static JsonNode firstWrite(Recording recording, String scenario) {
        ObjectNode stored = recording.group(scenario);
        FailureGroup group = convert(stored, FailureGroup.class);
        assertThat(group.unknownValues).isEmpty();
        Instant start = lastChange(stored).plusSeconds(30);
        Hub hub = new Hub(
                new Grants(Set.of(), Set.of("job"), true, true),
                at(start, 0),
                effect -> assertThat(effect).isNotInstanceOf(HubEffect.Defect.class));
        List<HubInput> inputs = new ArrayList<>(List.of(new HubInput.RoleChanged(true)));
        for (ObjectNode node : recording.objects(scenario, "nodes")) {
            inputs.add(new HubInput.NodeChanged(NodeReader.fact(convert(node, Node.class))));
        }
        for (ObjectNode pod : recording.objects(scenario, "pods")) {
            inputs.add(new HubInput.PodChanged(PodReader.fact(convert(pod, Pod.class))));
        }
        GroupSync sync = new GroupSync(hub, inputs::add);
        for (int tick = 0; tick < MAX_TICKS; tick++) {
            Moment now = at(start, tick);
            Optional<FailureGroupStatus> status = sync.sync(group, now.nanos(), now.wall());
            if (status.isPresent()) {
                String document = Serialization.asJson(GroupSync.document(group, status.get()));
                return ApiServerModel.parse(document).path("status");
            }
            inputs.forEach(input -> hub.receive(input, now));
            inputs.clear();
            hub.advance(now);
        }
        throw new AssertionError("the leader wrote no status");
    }

    private static Moment at(Instant start, int tick) {
        return new Moment(tick * TICK_NANOS, start.plusNanos(tick * TICK_NANOS), true, 0);
    }

    private static Instant lastChange(JsonNode group) {
        return group.findValuesAsText("lastTransitionTime").stream()
                .map(Instant::parse)
                .max(Instant::compareTo)
                .orElseThrow();
    }

    /** Returns the JSON pointers of all values below the path. An empty text counts as no value. */
    private static Stream<String> leaves(String path, JsonNode node) {
        if (node.isArray()) {
            return Stream.iterate(0, i -> i < node.size(), i -> i + 1)
                    .flatMap(i -> leaves(path + "/" + i, node.get(i)));
        }
        return node.isValueNode()
                ? Stream.of(path).filter(_ -> !node.asText().isEmpty())
                : node.propertyStream().flatMap(field -> leaves(path + "/" + field.getKey(), field.getValue()));
    }

    private static <T> T convert(JsonNode object, Class<T> type) {
        return Serialization.jsonMapper().convertValue(object, type);
    }
}
