package dev.fusebox.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureGroupDeserializerTest {
    private static final String SELECTOR = "selector: {matchLabels: {app: cart}}";

    private static FailureGroup read(String spec, String status) {
        return Serialization.unmarshal("""
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {name: cart}
                later: true
                spec: {%s}
                status: {%s}
                """.formatted(spec, status), FailureGroup.class);
    }

    private static JsonNode written(Object value) {
        return Serialization.unmarshal(Serialization.asJson(value), JsonNode.class);
    }

    @Test
    void unknownFieldsAreIgnoredAtEveryDepth() {
        FailureGroup group = read("""
                later: 1, minMembers: 3,
                  selector: {later: {}, matchExpressions: [{key: a, operator: Exists, later: 1}]},
                  detection: {later: x, hang: {later: 1}, application: {later: 1, progress: {later: 1}}},
                  remediation: {later: [1], mode: Enforce, nodeConditions: [{type: Xid, later: 1}]}""", """
                later: 1, epoch: 4, members: {later: 1}, suspects: [{podUID: u, later: 1, voters: [{later: 1}]}],
                  repairs: {later: 1, actions: [{id: a, later: 1}]}, conditions: [{type: Ready, later: 1}]""");
        assertThat(group.unknownValues).isEmpty();
        assertThat(group.getSpec().minMembers).isEqualTo(3);
        assertThat(group.getSpec().remediation.mode).isEqualTo(RemediationSpec.Mode.Enforce);
        assertThat(group.getStatus().epoch).isEqualTo(4);
        assertThat(group.getStatus().repairs.actions).hasSize(1);
    }

    @Test
    void sampleWithAllDefaultsHasNoUnknownValue() throws IOException {
        String sample = Files.readString(Path.of("../deploy/samples/failuregroup.yaml"));
        assertThat(Serialization.unmarshal(sample, FailureGroup.class).unknownValues)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fate: Hibernate                                      | fate                                | "Hibernate"
            fate: 1                                              | fate                                | 1
            minMembers: 50%                                      | minMembers                          | "50%"
            minMembers: 2.5                                      | minMembers                          | 2.5
            minMembers: 1                                        | minMembers                          | 1
            minMembers: 1001                                     | minMembers                          | 1001
            detection: fast                                      | detection                           | "fast"
            detection: {detector: Swim}                          | detection.detector                  | "Swim"
            detection: {application: {grpc: {}}}                 | detection.application.grpc.port     | null
            detection: {application: {httpGet: {port: 1, path: x}}} | detection.application.httpGet.path | "x"
            remediation: {actOnPeersOnly: Sometimes}             | remediation.actOnPeersOnly          | "Sometimes"
            remediation: {maxUnhealthy: {zones: 1}}              | remediation.maxUnhealthy            | {"zones":1}
            remediation: {pauseRequests: upgrade}                | remediation.pauseRequests           | "upgrade"
            remediation: {pauseRequests: [a, {by: b}]}           | remediation.pauseRequests[1]        | {"by":"b"}
            remediation: {nodeConditions: [null]}                | remediation.nodeConditions[0]       | null
            """)
    void specValueOfAnotherChoiceTypeOrRangeIsListedWithItsPath(String spec, String field, String json) {
        FailureGroup group = read(SELECTOR + ", reform: Manual, " + spec, "");
        assertThat(group.unknownValues).containsExactly(new UnknownValue("spec." + field, json));
        assertThat(group.getSpec().reform).isEqualTo(FailureGroupSpec.Reform.Manual);
    }

    @Test
    void selectorWithAnUnknownOperatorIsDroppedAsAWhole() {
        FailureGroup group = read("selector: {matchLabels: {a: b}, matchExpressions: [{key: c, operator: Gt}]}", "");
        assertThat(group.unknownValues)
                .containsExactly(new UnknownValue("spec.selector.matchExpressions[0].operator", "\"Gt\""));
        assertThat(group.getSpec().selector).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fuse: Smouldering                                    | fuse
            epoch: -1                                            | epoch
            epoch: 3-a                                           | epoch
            members: {healthy: 3000000000}                       | members.healthy
            incidents: {newest: 1}                               | incidents
            suspects: [{podUID: u, voters: [{zone: [a]}]}]       | suspects[0].voters[0].zone
            """)
    void unknownStatusValueIsListedAndWrittenBackUnchanged(String status, String field) {
        FailureGroup group = read(SELECTOR, status);
        assertThat(group.unknownValues).extracting(UnknownValue::field).containsExactly("status." + field);
        JsonNode stored = Serialization.unmarshal("step: 1\n" + status, JsonNode.class);
        String name = status.substring(0, status.indexOf(':'));
        assertThat(written(group.getStatus()).get(name)).isEqualTo(stored.get(name));
    }

    @Test
    void statusCountAboveItsBoundIsNoUnknownValue() {
        assertThat(read(SELECTOR, "members: {selected: 200000}").unknownValues).isEmpty();
    }

    @Test
    void nullFieldGetsItsDefault() {
        FailureGroup group = read(SELECTOR + ", remediation: null", "incidents: null");
        assertThat(group.getSpec().remediation.mode).isEqualTo(RemediationSpec.Mode.Observe);
        assertThat(group.getStatus().incidents).isEmpty();
    }
}
