package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.HangStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MixedReplicasTest {
    private final TestingApi api = new TestingApi();
    private final KubernetesClient client =
            api.client().adapt(NamespacedKubernetesClient.class).inNamespace("own");
    private final MixedReplicas replicas = new MixedReplicas();

    MixedReplicasTest() throws IOException {}

    @AfterEach
    void stop() {
        client.close();
        api.close();
    }

    @Test
    void processesAreWrittenOnlyWhileAllLiveReplicasRunOneImage() throws IOException {
        replica("a", "operator:0.3.0", "Running");
        assertThat(writesProcessesAt(0)).isTrue();
        replica("b", "operator:0.2.0", "Pending");
        assertThat(writesProcessesAt(10)).isFalse();
        replica("b", "operator:0.2.0", "Failed");
        assertThat(writesProcessesAt(19)).as("from the previous answer").isFalse();
        assertThat(writesProcessesAt(20)).isTrue();
    }

    @Test
    void processesAreLeftOutIfTheReplicasCannotBeListed() throws IOException {
        replica("a", "operator:0.3.0", "Running");
        api.close();

        assertThat(writesProcessesAt(0)).isFalse();
    }

    private void replica(String name, String image, String phase) throws IOException {
        api.put("/api/v1/namespaces/own/pods/" + name, """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: own, labels: {app.kubernetes.io/name: fusebox-operator}}
                spec: {containers: [{name: proxy, image: proxy}, {name: operator, image: "%s"}]}
                status: {phase: %s}
                """.formatted(name, image, phase));
    }

    private boolean writesProcessesAt(long seconds) {
        FailureGroupStatus status = new FailureGroupStatus();
        status.hang = new HangStatus();
        status.hang.processes = List.of(new HangStatus.HungProcess());
        replicas.protect(status, client, seconds * 1_000_000_000L);
        return status.hang.processes != null;
    }
}
