package dev.fusebox.operator.workload.sync;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.Recording;
import dev.fusebox.operator.status.EndedGroup;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The groups that each release has created for labelled workloads, or kept after them, and a profile from its manual. */
class ReleasedWorkloadsTest {
    private final TestingNamespace ml = new TestingNamespace();

    static List<Recording> withCreatedGroups() throws IOException {
        return Recording.since("0.3.0");
    }

    static List<Recording> withKeptGroups() throws IOException {
        return Recording.since("0.4.0");
    }

    private void restore(Recording recording) {
        ml.granted = true;
        recording
                .objects("workloads")
                .forEach((path, object) -> ml.store(path.substring(0, path.indexOf('/')), object));
    }

    private List<JsonNode> keptGroups() {
        return ml.groups().stream()
                .filter(EndedGroup::is)
                .<JsonNode>map(Serialization.jsonMapper()::valueToTree)
                .toList();
    }

    private static String identity(FailureGroup group) {
        return group.getMetadata().getName() + " " + group.getMetadata().getUid();
    }

    /** A second group for the same pods, or a new one in place of the old, would restart the job. */
    @ParameterizedTest
    @MethodSource("withCreatedGroups")
    void createdGroupsOfEachReleaseStayWithTheirPods(Recording recording) {
        restore(recording);
        List<FailureGroup> stored = ml.groups();

        ml.run(60);

        assertThat(ml.groups())
                .map(ReleasedWorkloadsTest::identity)
                .isEqualTo(stored.stream().map(ReleasedWorkloadsTest::identity).toList());
        assertThat(ml.groups().stream().flatMap(group -> ml.members(group).stream()))
                .hasSameSizeAs(recording.objects("workloads", "pods"))
                .doesNotHaveDuplicates();
        assertThat(ml.requests).noneMatch(request -> request.matches("(POST|DELETE) .*"));
    }

    @ParameterizedTest
    @MethodSource("withCreatedGroups")
    void profileOfEachReleaseGivesANewGroupItsSettings(Recording recording) {
        restore(recording);
        ml.remove("failuregroups", "");
        JsonNode profile =
                recording.objects("workloads", "failuregroupprofiles").getFirst();

        ml.run(60);

        FailureGroup group = ml.groups().stream()
                .filter(one -> ml.members(one).contains("tuned-0"))
                .findFirst()
                .orElseThrow();
        JsonNode spec = ml.send("GET", "failuregroups/" + group.getMetadata().getName(), "", "")
                .body()
                .path("spec");
        assertThat(List.of("detection", "remediation"))
                .filteredOn(profile.path("spec")::has)
                .isNotEmpty()
                .allSatisfy(block ->
                        assertContains(spec.path(block), profile.path("spec").path(block)));
    }

    private static void assertContains(JsonNode all, JsonNode part) {
        if (part.isObject()) {
            part.forEachEntry((name, value) -> assertContains(all.path(name), value));
        } else {
            assertThat(all).isEqualTo(part);
        }
    }

    @ParameterizedTest
    @MethodSource("withKeptGroups")
    void keptGroupOfEachReleaseStaysUnchangedForThreeDays(Recording recording) {
        restore(recording);
        List<JsonNode> stored = keptGroups();
        assertThat(stored)
                .singleElement()
                .matches(group -> !group.at("/status/incidents").isEmpty());
        assertThat(ml.groups()).filteredOn(EndedGroup::is).allMatch(group -> EndedGroup.isLast(group.getStatus()));

        ml.skip(Duration.ofDays(3).minusMinutes(1));
        ml.run(30);
        assertThat(keptGroups()).isEqualTo(stored);

        ml.run(120);
        assertThat(keptGroups()).isEmpty();
    }
}
