package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.Poll;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Removes the namespaces of tests and measurements. */
public final class Namespaces {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(200);

    private Namespaces() {}

    /** Deletes the namespace, and returns when its name can be used again. */
    public static void delete(KubernetesClient client, String name) {
        client.namespaces().withName(name).delete();
        client.namespaces()
                .withName(name)
                .waitUntilCondition(gone -> gone == null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    /**
     * Deletes the namespace, and returns as soon as its groups and pods are gone. Kubernetes takes ten seconds or more
     * for the rest, which disturbs no other test.
     */
    public static void discard(KubernetesClient client, String name) {
        client.namespaces().withName(name).delete();
        client.genericKubernetesResources("fusebox.dev/v1alpha1", "FailureGroup")
                .inNamespace(name)
                .delete();
        var pods = client.pods().inNamespace(name);
        pods.withGracePeriod(1).delete();
        Poll.until(
                "no pods in " + name,
                TIMEOUT,
                POLL,
                () -> pods.list().getItems().isEmpty());
    }
}
