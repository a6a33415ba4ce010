package dev.fusebox.operator;

import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.NodeCleanup;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command that the chart runs after an uninstall. It exits with 1 unless every node is clean. */
@Command(name = "clean-nodes", description = "Remove Fusebox's PreferNoSchedule taints and records from all nodes.")
final class CleanNodesCommand implements Callable<Integer> {
    @Option(
            names = "--watch-namespaces",
            split = ",",
            description = "Remove only what groups of these namespaces have left (default: all).")
    private List<String> watchNamespaces = List.of();

    @Override
    public Integer call() {
        Config config = new ConfigBuilder(Config.autoConfigure(null))
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(config).build()) {
            return new NodeCleanup(ApiRequests.of(client), Set.copyOf(watchNamespaces)).run() ? 0 : 1;
        }
    }
}
