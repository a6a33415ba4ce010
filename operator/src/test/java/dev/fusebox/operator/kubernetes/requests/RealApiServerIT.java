package dev.fusebox.operator.kubernetes.requests;

import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

/** Runs the {@link ConformanceScript} against the API server of the {@link EmbeddedCluster}. */
class RealApiServerIT extends ConformanceScript {
    private static final String BUDGETS = "/apis/policy/v1/namespaces/default/poddisruptionbudgets";

    @AutoClose
    private static EmbeddedCluster cluster;

    private final String name = "conformance-" + UUID.randomUUID();

    @BeforeAll
    static void installCrdAndForgetOldVersions() throws IOException, InterruptedException {
        cluster = new EmbeddedCluster();
        cluster.restartApiServer();
        cluster.install(EmbeddedCluster.crd());
    }

    @Override
    ApiRequests requests() {
        return cluster.requests;
    }

    @Override
    String name() {
        return name;
    }

    @Override
    void protect(String app) {
        requests()
                .post(
                        BUDGETS,
                        Map.of(
                                "apiVersion",
                                "policy/v1",
                                "kind",
                                "PodDisruptionBudget",
                                "metadata",
                                Map.of("name", app),
                                "spec",
                                Map.of("maxUnavailable", 0, "selector", Map.of("matchLabels", Map.of("app", app)))));
    }

    @AfterEach
    void cleanUp() {
        Map<String, Integer> atOnce = Map.of("gracePeriodSeconds", 0);
        requests().delete(BUDGETS + "/" + name, atOnce);
        requests().delete("/api/v1/namespaces/default/pods/" + name, atOnce);
        requests().delete("/api/v1/namespaces/default/configmaps/" + name, atOnce);
        requests().delete("/apis/fusebox.dev/v1alpha1/namespaces/default/failuregroups/" + name, atOnce);
    }

    @Override
    Instant now() {
        return Instant.now();
    }
}
