package dev.fusebox.demo.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.fusebox.demo.network.Network;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;

/** Six pods and their operator. Like a StatefulSet, it can replace a pod that has ended. Thread-safe. */
public final class LocalGroup implements AutoCloseable {
    public static final String KEY = Manifests.NAMESPACE + "/" + Manifests.NAME;

    private final Network network = new Network();
    private final LocalOperator operator = new LocalOperator(network);
    private final Lockstep job = new Lockstep();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final Map<Integer, LocalPod> pods = new ConcurrentSkipListMap<>();
    private final Path folder = Files.createTempDirectory("fusebox-demo-");
    private final Path agentProgram;
    private boolean closed;

    /** Starts the operator, but no pod yet. */
    public LocalGroup(Path agentProgram) throws IOException {
        this.agentProgram = agentProgram;
    }

    /** Returns the FailureGroup, as the operator wrote it. */
    public JsonNode failureGroup() {
        return operator.group();
    }

    public List<PodIdentity> pods() {
        return pods.values().stream().map(LocalPod::identity).toList();
    }

    /** Returns the answers to {@code /v1/view} of the agents that answer. */
    public List<JsonNode> views() {
        return pods.values().stream().flatMap(pod -> pod.view().stream()).toList();
    }

    LocalPod pod(int rank) {
        return Objects.requireNonNull(pods.get(rank));
    }

    /** Returns the epoch, if its fuse is intact. */
    private OptionalLong intactEpoch() {
        JsonNode status = failureGroup().path("status");
        return status.path("fuse").asText().equals("Intact")
                ? OptionalLong.of(status.path("epoch").asLong())
                : OptionalLong.empty();
    }

    /** Returns whether the job has run for long enough in this epoch that a hang would be reported. */
    boolean isProgressing() {
        return views().stream()
                        .map(view -> view.path("groups").path(0))
                        .filter(view -> intactEpoch()
                                .equals(OptionalLong.of(view.path("epoch").asLong())))
                        .filter(view -> view.path("progress").asText().equals("Progressing"))
                        .count()
                == Manifests.MEMBERS;
    }

    /** Starts a pod for each rank whose agent does not run, unless that rank is to stay broken. */
    synchronized void startMissingPods(Set<Integer> brokenRanks) throws IOException {
        for (int rank = 0; rank < Manifests.MEMBERS && !closed; rank++) {
            LocalPod old = pods.get(rank);
            if (old == null) {
                start(rank);
            } else if (!old.agent().isAlive() && !brokenRanks.contains(rank)) {
                delete(old);
                start(rank);
            }
        }
    }

    private void start(int rank) throws IOException {
        PodIdentity pod = new PodIdentity(rank, UUID.randomUUID().toString());
        network.add(pod.uid());
        AgentProcess agent = new AgentProcess(agentProgram, folder.resolve(pod.uid()), pod, operator.podCreated(pod));
        pods.put(rank, new LocalPod(pod, agent, network, job, http));
    }

    private void delete(LocalPod pod) throws IOException {
        if (pod.agent().hasFailedByItself()) {
            throw new IOException("the agent of " + pod.identity().name() + " has ended: "
                    + pod.agent().lastLogLine());
        }
        operator.podDeleted(pod.identity());
        MoreFiles.deleteRecursively(folder.resolve(pod.identity().uid()), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    /** Kills the agents, and deletes their files. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        pods.values().forEach(pod -> pod.agent().kill());
        try {
            MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
