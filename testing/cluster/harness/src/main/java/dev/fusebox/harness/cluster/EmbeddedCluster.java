package dev.fusebox.harness.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Controls the cluster on this machine through {@code ./fusebox cluster}. Needs root. Thread-safe. */
public final class EmbeddedCluster {
    /** A first start builds Kubernetes; a warm one takes half a minute. */
    private static final Duration UP = Duration.ofMinutes(40);

    private static final Duration LOAD = Duration.ofMinutes(5);
    /** Healing a killed node starts it again. */
    private static final Duration FAULT = Duration.ofMinutes(3);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path launcher;

    /**
     * @param root the checkout
     */
    public EmbeddedCluster(Path root) {
        this.launcher = root.resolve("fusebox");
    }

    /** Starts or repairs the cluster; progress goes to standard error. */
    public void up(int nodes) {
        command("up", "--nodes", Integer.toString(nodes)).runWithProgress(UP);
    }

    public void load(Path archive) {
        command("load", archive.toString()).run(LOAD);
    }

    /** Returns the variables with which kubectl and helm reach the cluster. */
    public Map<String, String> environment() {
        String script = "eval \"$(\"$1\" cluster env)\" && printf '%s\\n%s\\n' \"$KUBECONFIG\" \"$PATH\"";
        List<String> lines = new Command(List.of("sh", "-c", script, "sh", launcher.toString()), Map.of())
                .run(FAULT)
                .lines()
                .toList();
        if (lines.size() != 2) {
            throw new CommandFailure("./fusebox cluster env gave no KUBECONFIG; see ./fusebox cluster status");
        }
        return Map.of("KUBECONFIG", lines.get(0), "PATH", lines.get(1));
    }

    /** Drops all network frames of a pod or a node. */
    public FaultTime cut(Target target) {
        return fault("cut", target);
    }

    /** Drops the TCP traffic of a pod or a node that has this port at either end. */
    public FaultTime cut(Target target, int tcpPort) {
        return fault("cut", target, "--tcp-port", Integer.toString(tcpPort));
    }

    /** Pauses all processes of a pod or a node. */
    public FaultTime freeze(Target target) {
        return fault("freeze", target);
    }

    /** Pauses all processes of a pod or a node for the given duration. */
    public FaultTime freeze(Target target, Duration duration) {
        return fault("freeze", target, "--for", duration.toSeconds() + "s");
    }

    /** Sends SIGKILL to all processes of the target. */
    public FaultTime kill(Target target) {
        return fault("kill", target);
    }

    /** Undoes all faults. */
    public void heal() {
        command("fault", "heal", "--json").run(FAULT);
    }

    /** Breaks all connections of the API server at once; etcd, controllers and nodes run on. */
    public FaultTime stopApi() {
        return injected(command("api", "stop", "--json"));
    }

    /** Returns when it is ready. */
    public FaultTime startApi() {
        return injected(command("api", "start", "--json"));
    }

    /** Returns the API server's audit log, which has one line for each write request of the operator. */
    public Path audit() {
        // The status names the file even if the cluster is unhealthy.
        String facts = command("status", "--json").end(FAULT).output();
        Path file = Path.of(json(facts).path("audit").asText());
        if (!Files.exists(file)) {
            // An API server that an earlier version started has no audit log until it is restarted.
            stopApi();
            startApi();
        }
        return file;
    }

    /** Returns the folder with the files of all nodes.  */
    public Path nodesFolder() {
        // The admin's kubeconfig lies in the cluster's state folder.
        return Path.of(environment().getOrDefault("KUBECONFIG", "")).resolveSibling("nodes");
    }

    private FaultTime fault(String kind, Target target, String... options) {
        List<String> words = new ArrayList<>(List.of("fault", kind));
        words.addAll(target.words());
        words.addAll(List.of(options));
        words.add("--json");
        return injected(command(words.toArray(String[]::new)));
    }

    private static FaultTime injected(Command command) {
        JsonNode facts = json(command.run(FAULT));
        return new FaultTime(
                facts.path("atNanos").asLong(), facts.path("doneNanos").asLong());
    }

    private static JsonNode json(String output) {
        try {
            return JSON.readTree(output);
        } catch (JsonProcessingException malformed) {
            throw new CommandFailure("not the JSON of a cluster command: " + output.strip(), malformed);
        }
    }

    private Command command(String... words) {
        List<String> all = new ArrayList<>(List.of(launcher.toString(), "cluster"));
        all.addAll(List.of(words));
        return new Command(all, Map.of());
    }
}
