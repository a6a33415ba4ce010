package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.operator.kubernetes.requests.Answer;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.HttpApiRequests;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The API server of the embedded cluster, which must be up and have no operator: {@code ./fusebox cluster up}. The
 * tests replace the CRD, so they never use the cluster of {@code KUBECONFIG}. Closing restores the CRD that was found.
 */
public final class EmbeddedCluster implements AutoCloseable {
    private static final Path ROOT =
            Path.of(System.getProperty("fusebox.root", "..")).toAbsolutePath();
    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
    private static final String CRD = CRDS + "/failuregroups.fusebox.dev";
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    public final Path kubeconfig;
    public final ApiRequests requests;
    private final KubernetesClient client;
    private final ApiRequests.Reply foundCrd;

    /** Starts the API server. */
    public EmbeddedCluster() throws IOException, InterruptedException {
        Matcher exported = Pattern.compile("KUBECONFIG='?([^'\n]+)").matcher(cluster("env"));
        assertThat(exported.find())
                .as("./fusebox cluster env names a kubeconfig")
                .isTrue();
        kubeconfig = Path.of(exported.group(1));
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.fromKubeconfig(kubeconfig.toFile()))
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build();
        requests = new HttpApiRequests(client);
        foundCrd = requests.get(CRD);
        assertThat(foundCrd.code()).as("GET " + CRD).isIn(200, 404);
    }

    /** Returns this release's CRD. */
    public static ObjectNode crd() throws IOException {
        String yaml = Files.readString(ROOT.resolve("api/src/main/crd/failuregroups.fusebox.dev.yaml"));
        return Serialization.unmarshal(yaml, ObjectNode.class);
    }

    /** Returns the schema of a FailureGroup in this release's CRD. */
    public static ObjectNode schema() throws IOException {
        return crd().withObject("/spec/versions/0/schema/openAPIV3Schema");
    }

    /** Waits until the condition holds. */
    public static void eventually(String what, Callable<Boolean> condition) {
        await(what).atMost(DEADLINE).pollInSameThread().until(condition);
    }

    /** Creates or replaces the CRD, and waits until groups are served. A changed schema may take a moment longer. */
    public void install(JsonNode crd) {
        List<?> replace = List.of(Map.of("op", "replace", "path", "/spec", "value", crd.get("spec")));
        ApiRequests.Reply reply =
                requests.get(CRD).good() ? requests.patch(CRD, Patches.JSON_PATCH, replace) : requests.post(CRDS, crd);
        assertThat(reply.good()).as(reply.toString()).isTrue();
        eventually(
                "groups are served",
                () -> requests.get("/apis/fusebox.dev/v1alpha1/failuregroups").good());
    }

    /** Restarts the API server, which then has forgotten all earlier resource versions. */
    public void restartApiServer() throws IOException, InterruptedException {
        cluster("api", "stop");
        cluster("api", "start");
        eventually("the API server is ready", () -> requests.get("/readyz").good());
    }

    /** Deletes an object, and waits until it is gone. */
    public void remove(String path) {
        requests.delete(path, Map.of());
        eventually(path + " is gone", () -> requests.get(path).answer() == Answer.ABSENT);
    }

    @Override
    public void close() {
        try (client) {
            if (foundCrd.good()) {
                install(foundCrd.body());
            } else {
                remove(CRD);
            }
        }
    }

    /** Runs {@code ./fusebox cluster} and returns its output. */
    private static String cluster(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(ROOT.resolve("fusebox").toString(), "cluster"));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile("fusebox-cluster", ".out");
        Process process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            eventually(command + " ends", () -> !process.isAlive());
            String text = Files.readString(output);
            assertThat(process.waitFor())
                    .as("%s failed; this test needs ./fusebox cluster up. %s", command, text)
                    .isZero();
            return text;
        } finally {
            process.destroyForcibly();
            Files.delete(output);
        }
    }
}
