package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.demo.network.Loopback;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.time.Instant;
import java.util.UUID;

/** The objects that the operator would read from Kubernetes. */
final class Manifests {
    static final String NAMESPACE = "demo";
    static final String NAME = "trainer";
    static final int MEMBERS = 6;

    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private Manifests() {}

    static FailureGroup group() {
        String yaml = """
                apiVersion: fusebox.dev/v1alpha1
                kind: FailureGroup
                metadata: {namespace: %s, name: %s, uid: %s, generation: 1, creationTimestamp: "%s"}
                spec:
                  selector: {matchLabels: {app: %s}}
                  minMembers: %s
                  detection: {hang: {burnAfterSeconds: 10}}
                  remediation: {maxUnhealthy: "100%%"}
                """.formatted(NAMESPACE, NAME, UUID.randomUUID(), Instant.now(), NAME, MEMBERS);
        return SERIALIZATION.unmarshal(yaml, FailureGroup.class);
    }

    /** A pod of a job. It stays ready whatever happens to it, so that only the agents can reveal a fault. */
    static Pod pod(PodIdentity pod) {
        String yaml = """
                apiVersion: v1
                kind: Pod
                metadata: {namespace: %s, name: %s, uid: %s, labels: {app: %s}}
                spec:
                  nodeName: %s
                  restartPolicy: Never
                  initContainers: [{name: fusebox-agent, restartPolicy: Always}]
                  containers: [{name: worker}]
                status:
                  phase: Running
                  podIP: %s
                  conditions: [{type: Ready, status: "True"}]
                  initContainerStatuses: [{name: fusebox-agent, state: {running: {}}}]
                """.formatted(NAMESPACE, pod.name(), pod.uid(), NAME, pod.node(), Loopback.IP);
        return SERIALIZATION.unmarshal(yaml, Pod.class);
    }

    static Node node(String name) {
        String yaml = """
                apiVersion: v1
                kind: Node
                metadata: {name: %s, uid: %s}
                status: {conditions: [{type: Ready, status: "True"}]}
                """.formatted(name, name);
        return SERIALIZATION.unmarshal(yaml, Node.class);
    }

    static ObjectNode json(Object object) {
        return SERIALIZATION.convertValue(object, ObjectNode.class);
    }
}
