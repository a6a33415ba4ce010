package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pod is pinned only by a claim whose volume allows no other node. */
class PinnedVolumesTest {
    private static final String IN_ML = "/api/v1/namespaces/ml";
    private static final Read<Boolean> NOT_PINNED = new Read.Found<>(false);

    private final ApiServerModel server = new ApiServerModel();
    private List<Volume> volumes = List.of();

    private void create(String collection, String name, Map<String, ?> spec) {
        server.post(collection, Map.of("metadata", Map.of("name", name), "spec", spec));
    }

    private void podWithClaims(String... claims) {
        volumes = Arrays.stream(claims)
                .map(name -> new VolumeBuilder()
                        .withNewPersistentVolumeClaim(name, false)
                        .build())
                .toList();
    }

    /** Terms are separated by "or", and their requirements by "and". A requirement is: key operator value... */
    private void boundClaim(String name, String affinity) {
        var terms = Arrays.stream(affinity.split(" or ")).map(PinnedVolumesTest::term);
        create(IN_ML + "/persistentvolumeclaims", name, Map.of("volumeName", "pv-" + name));
        create(
                "/api/v1/persistentvolumes",
                "pv-" + name,
                affinity.isEmpty()
                        ? Map.of()
                        : Map.of("nodeAffinity", Map.of("required", Map.of("nodeSelectorTerms", terms.toList()))));
    }

    private static Map<String, ?> term(String text) {
        var requirements = Arrays.stream(text.split(" and "))
                .map(each -> List.of(each.split(" ")))
                .map(words -> Map.of(
                        "key", words.get(0), "operator", words.get(1), "values", words.subList(2, words.size())));
        return Map.of(text.startsWith("metadata.") ? "matchFields" : "matchExpressions", requirements.toList());
    }

    /** The pod is not stored, as after its controller has deleted it. */
    private Read<Boolean> pins(ApiRequests requests) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withNamespace("ml")
                .withName("train-0")
                .withUid("u")
                .endMetadata()
                .withNewSpec()
                .withNodeName("n1")
                .withVolumes(volumes)
                .endSpec()
                .build();
        return PinnedVolumes.pinsToNode(requests, PodReader.fact(pod));
    }

    @ParameterizedTest
    @CsvSource({
        "kubernetes.io/hostname In n1, true",
        "kubernetes.io/hostname In short-name, true",
        "metadata.name In n1, true",
        "topology.kubernetes.io/zone In a and topology.topolvm.io/node In n1, true",
        "kubernetes.io/hostname In n1 or openebs.io/nodename In n1, true",
        "topology.kubernetes.io/zone In a, false",
        "kubernetes.io/hostname In n1 n2, false",
        "kubernetes.io/hostname NotIn n2, false",
        "kubernetes.io/hostname In n1 or kubernetes.io/hostname In n2, false",
        "kubernetes.io/hostname In n1 or topology.kubernetes.io/zone In a, false",
        "'', false"
    })
    void volumePinsOnlyIfItsAffinityAllowsNoOtherNode(String affinity, boolean pinned) {
        podWithClaims("shared", "data");
        boundClaim("shared", "");
        boundClaim("data", affinity);

        assertThat(pins(server)).isEqualTo(new Read.Found<>(pinned));
    }

    @Test
    void podWithOnlyAnEphemeralVolumeIsNotPinnedAndTakesNoRequest() {
        volumes = List.of(new VolumeBuilder()
                .withName("tmp")
                .withNewEphemeral()
                .endEphemeral()
                .build());
        boundClaim("train-0-tmp", "kubernetes.io/hostname In n1");
        List<String> paths = new ArrayList<>();

        Read<Boolean> pinned = pins((method, path, type, body) -> {
            paths.add(path);
            return server.send(method, path, type, body);
        });

        assertThat(pinned).isEqualTo(NOT_PINNED);
        assertThat(paths).isEmpty();
    }

    @Test
    void absentOrUnboundClaimsPinNothing() {
        podWithClaims("absent", "unbound");
        create(IN_ML + "/persistentvolumeclaims", "unbound", Map.of());

        assertThat(pins(server)).isEqualTo(NOT_PINNED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/persistentvolumeclaims/", "/persistentvolumes/"})
    void failedRequestLeavesTheAnswerUnknown(String failing) {
        podWithClaims("data");
        boundClaim("data", "");

        Read<Boolean> pinned = pins((method, path, type, body) ->
                path.contains(failing) ? ApiRequests.Reply.NONE : server.send(method, path, type, body));

        assertThat(pinned).isInstanceOf(Read.Unknown.class);
    }
}
