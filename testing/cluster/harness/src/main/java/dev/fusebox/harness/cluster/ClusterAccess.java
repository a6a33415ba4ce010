package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Progress;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Access to a cluster through a client, kubectl and helm.
 *
 * @param environment the variables with which kubectl and helm reach the cluster
 * @param context the kubeconfig's context, empty for its current one
 */
public record ClusterAccess(Path root, KubernetesClient client, Map<String, String> environment, String context)
        implements AutoCloseable {
    private static final List<String> IMAGES = List.of(
            "agent/target/agent-image.tar",
            "operator/target/operator-image.tar",
            "testing/sample/target/sample-image.tar");

    private static final Duration BUILD = Duration.ofMinutes(30);
    private static final Duration GONE = Duration.ofMinutes(4);

    private static final String OPERATOR_LABEL = "app.kubernetes.io/name";

    public ClusterAccess {
        environment = Map.copyOf(environment);
    }

    /** Builds this checkout's images if needed, starts or repairs the embedded cluster, and loads them. */
    public static ClusterAccess prepared(Path root, EmbeddedCluster cluster, int nodes, Progress progress) {
        new Command(List.of(root.resolve("tools/launch/build-images").toString()), Map.of()).runWithProgress(BUILD);
        cluster.up(nodes);
        for (Path image : images(root)) {
            progress.step("loading " + image.getFileName());
            cluster.load(image);
        }
        return embedded(root, cluster);
    }

    /** Connects to the embedded cluster, which must be up. */
    public static ClusterAccess embedded(Path root, EmbeddedCluster cluster) {
        Map<String, String> environment = cluster.environment();
        Path kubeconfig = Path.of(environment.getOrDefault("KUBECONFIG", ""));
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        return new ClusterAccess(root, client(config), environment, "");
    }

    /** Connects to a context of the user's kubeconfig. */
    public static ClusterAccess ofContext(Path root, String context) {
        return new ClusterAccess(root, client(Config.autoConfigure(context)), Map.of(), context);
    }

    /** Returns the image archives that were built in the checkout. */
    public static List<Path> images(Path root) {
        return IMAGES.stream().map(root::resolve).filter(Files::exists).toList();
    }

    public Chart chart() {
        return chartOf(root);
    }

    /** Returns the chart of another checkout, such as an earlier release. */
    public Chart chartOf(Path checkout) {
        return new Chart(root, checkout, environment, context);
    }

    /** Returns a kubectl command for this cluster. */
    public Command kubectl(String... words) {
        // env searches the cluster's PATH; ProcessBuilder would search this process's.
        List<String> all = new ArrayList<>(List.of("env", "kubectl"));
        if (!context.isEmpty()) {
            all.addAll(List.of("--context", context));
        }
        all.addAll(List.of(words));
        return new Command(all, environment);
    }

    /** Returns the minor version: 36 for Kubernetes 1.36. */
    public static int minorVersion(KubernetesClient client) {
        // Some providers say "35+".
        return Integer.parseInt(client.getKubernetesVersion().getMinor().replaceAll("\\D.*", ""));
    }

    /** Whether Fusebox is installed, in whatever namespace. */
    public boolean hasOperator() {
        return !client.pods()
                .inAnyNamespace()
                .withLabel(OPERATOR_LABEL, Chart.OPERATOR)
                .list()
                .getItems()
                .isEmpty();
    }

    /** The node on which the leading operator runs, empty if none leads. */
    public String operatorNode() {
        return leader().map(ClusterAccess::node).orElse("");
    }

    /** Returns the start time of the youngest operator pod. */
    public Instant operatorsSince() {
        return operators()
                .map(pod -> Instant.parse(pod.getStatus().getStartTime()))
                .max(Instant::compareTo)
                .orElseThrow(ClusterAccess::noOperator);
    }

    /** The nodes on which operators run. */
    public List<String> operatorNodes() {
        return operators().map(ClusterAccess::node).toList();
    }

    /** The leading operator's pod. */
    public String operatorPod() {
        return leader().map(pod -> pod.getMetadata().getName()).orElseThrow(ClusterAccess::noOperator);
    }

    /**
     * Deletes all operator pods. Their Deployment, if there is one, replaces them with the image that is loaded now.
     */
    public void stopOperators() {
        List<Pod> running = operators().toList();
        running.forEach(pod -> client.resource(pod).delete());
        running.forEach(pod ->
                client.resource(pod).waitUntilCondition(gone -> gone == null, GONE.toMillis(), TimeUnit.MILLISECONDS));
    }

    private Optional<Pod> leader() {
        Lease lease = client.leases()
                .inNamespace(Chart.NAMESPACE)
                .withName(Chart.OPERATOR)
                .get();
        String holder = lease == null ? "" : String.valueOf(lease.getSpec().getHolderIdentity());
        return operators()
                .filter(pod -> holder.contains(pod.getMetadata().getName()))
                .findFirst();
    }

    private Stream<Pod> operators() {
        return client
                .pods()
                .inNamespace(Chart.NAMESPACE)
                .withLabel(OPERATOR_LABEL, Chart.OPERATOR)
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null);
    }

    private static String node(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getNodeName()).orElse("");
    }

    private static CommandFailure noOperator() {
        return new CommandFailure("no operator runs in namespace " + Chart.NAMESPACE);
    }

    @Override
    public void close() {
        client.close();
    }

    private static KubernetesClient client(Config config) {
        // The retries bridge a short restart of the API server, and the timeouts keep a request from blocking.
        Config withTimeouts = new ConfigBuilder(config)
                .withRequestTimeout(10_000)
                .withConnectionTimeout(3_000)
                .withRequestRetryBackoffLimit(3)
                .build();
        return new KubernetesClientBuilder().withConfig(withTimeouts).build();
    }
}
