package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The replicas, with the rights that the chart gives them: its objects as {@code deploy/fusebox.yaml} has them, and a
 * token that the API server issued for their service account.
 */
public final class Operators implements AutoCloseable {
    public static final String NAMESPACE = "fusebox-system";
    private static final String LIBRARIES = "operator/target/fusebox-operator/lib";
    private static final String ACCOUNT = "fusebox-operator";
    private static final int REPLICAS = 2;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(120);

    private final List<OperatorReplica> replicas = new CopyOnWriteArrayList<>();
    private final Ports ports = new Ports();
    private final Path root;
    private final Path work;
    private final ControlPlane plane;
    private final String token;
    private final Function<String, URI> servers;
    private final boolean tls;
    private final OperatorMemory memory;
    private int started;

    /**
     * Installs the chart's objects; no replica runs yet.
     *
     * @param root the checkout whose built operator, options and chart are used
     * @param servers gives the URL at which a new replica of that name reaches the API server
     */
    public Operators(
            Path root,
            Path work,
            ControlPlane plane,
            KubernetesClient client,
            boolean tls,
            int agents,
            Function<String, URI> servers) {
        if (!Files.isDirectory(root.resolve(LIBRARIES))) {
            throw new CommandFailure(root.resolve(LIBRARIES) + " is missing: build the operator of that checkout");
        }
        this.memory = OperatorMemory.of(agents);
        this.tls = tls;
        this.root = root;
        this.work = work;
        this.plane = plane;
        this.servers = servers;
        try {
            byte[] chart = Files.readAllBytes(root.resolve("deploy/fusebox.yaml"));
            for (HasMetadata object :
                    client.load(new ByteArrayInputStream(chart)).items()) {
                // The replicas run as local processes instead.
                if (!object.getKind().equals("Deployment")) {
                    client.resource(object).serverSideApply();
                }
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("the chart cannot be installed", failure);
        }
        this.token = token(client);
    }

    /** Gives the operator the right to evict pods, as the chart's {@code podActions.enabled} does. */
    public static void allowEvictions(KubernetesClient client) {
        String objects = """
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRole
                metadata: {name: evictions}
                rules: [{apiGroups: [""], resources: [pods/eviction], verbs: [create]}]
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: ClusterRoleBinding
                metadata: {name: evictions}
                roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: evictions}
                subjects: [{kind: ServiceAccount, namespace: %s, name: %s}]
                """.formatted(NAMESPACE, ACCOUNT);
        client.load(new ByteArrayInputStream(objects.getBytes(StandardCharsets.UTF_8)))
                .create();
    }

    private static String token(KubernetesClient client) {
        TokenRequest issued = client.serviceAccounts()
                .inNamespace(NAMESPACE)
                .withName(ACCOUNT)
                .tokenRequest(new TokenRequestBuilder()
                        .withNewSpec()
                        .withExpirationSeconds(Duration.ofHours(12).toSeconds())
                        .endSpec()
                        .build());
        return issued.getStatus().getToken();
    }

    /**
     * Replaces the replicas that were told to end, and waits until two are ready and one of them leads. Fails with the
     * log of a replica that has exited on its own.
     */
    public OperatorReplica complete() {
        for (OperatorReplica replica : replicas) {
            if (replica.wasEnded()) {
                replicas.remove(replica);
                replica.close();
            }
        }
        while (replicas.size() < REPLICAS) {
            replicas.add(start("fusebox-operator-" + ++started));
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            replicas.forEach(OperatorReplica::mustRun);
            Optional<OperatorReplica> leader = leader();
            if (leader.isPresent() && replicas.stream().allMatch(OperatorReplica::ready)) {
                return leader.get();
            }
            if (System.nanoTime() > deadline) {
                throw new CommandFailure(
                        "no two operators are ready after " + PATIENCE.toSeconds() + " s.\n" + diagnosis());
            }
            Pause.sleep(POLL);
        }
    }

    private OperatorReplica start(String name) {
        Path kubeconfig = work.resolve(name + ".kubeconfig");
        try {
            Files.writeString(kubeconfig, plane.kubeconfig(servers.apply(name), token));
        } catch (IOException failure) {
            throw new UncheckedIOException(kubeconfig + " cannot be written", failure);
        }
        return new OperatorReplica(name, ports, root.resolve(LIBRARIES), options(), memory, tls, kubeconfig, work);
    }

    /** Describes each replica, with the end of its log. */
    public String diagnosis() {
        return replicas.stream().map(OperatorReplica::diagnosis).collect(Collectors.joining("\n"));
    }

    /** Returns the replica that reports itself as the leader. */
    public Optional<OperatorReplica> leader() {
        return replicas.stream().filter(OperatorReplica::leads).findFirst();
    }

    /** Returns all replicas that were started and not replaced since. */
    public List<OperatorReplica> all() {
        return List.copyOf(replicas);
    }

    /** The options that the operator's image starts the JVM with. */
    private List<String> options() {
        try {
            List<String> options =
                    new ArrayList<>(Files.readAllLines(root.resolve("operator/src/main/image/java.args")));
            options.removeIf(line -> line.isBlank() || line.startsWith("#"));
            return options;
        } catch (IOException missing) {
            throw new UncheckedIOException("the operator's options cannot be read", missing);
        }
    }

    @Override
    public void close() {
        replicas.forEach(replica -> replica.end(true));
        replicas.forEach(OperatorReplica::close);
    }
}
