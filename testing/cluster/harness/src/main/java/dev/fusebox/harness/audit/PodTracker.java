package dev.fusebox.harness.audit;

import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.observe.Informers;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

/**
 * Tracks the node of each member's pod, also after its deletion, and each restart in place. A restart order is not in
 * the audit log, because it goes directly to the agent; the agent's exit code reveals it. Thread-safe.
 */
final class PodTracker implements AutoCloseable {
    private static final String AGENT = "fusebox-agent";
    /** The exit code in the sidecar's restartPolicyRules. */
    private static final int RESTART_ALL = 88;
    /** The kubelet cuts times to the second, which would date a restart before the cause that allowed it. */
    private static final Duration REST_OF_THE_SECOND = Duration.ofMillis(999);

    private final Map<String, String> nodes = new ConcurrentHashMap<>();
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final ConcurrentLinkedQueue<OperatorAction> restarts = new ConcurrentLinkedQueue<>();
    private final SharedIndexInformer<Pod> informer;

    PodTracker(KubernetesClient client) {
        this.informer = Informers.start(
                client.pods().inAnyNamespace().withLabel("app", SampleWorkload.NAME),
                new Informers.Handler<>(this::arrive, this::arrive));
    }

    /** Returns the node of the pod with that UID; empty if it was never scheduled. */
    String nodeOf(String uid) {
        return nodes.getOrDefault(uid, "");
    }

    /** Returns the restarts in place since the last call. */
    List<OperatorAction> restarts() {
        return Stream.generate(restarts::poll).takeWhile(Objects::nonNull).toList();
    }

    private void arrive(Pod pod) {
        String uid = pod.getMetadata().getUid();
        String node = Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
        nodes.put(uid, node);
        pod.getStatus().getInitContainerStatuses().stream()
                .filter(container -> container.getName().equals(AGENT))
                .flatMap(PodTracker::ends)
                .filter(end -> end.getExitCode() == RESTART_ALL && seen.add(uid + end.getFinishedAt()))
                .map(end -> new OperatorAction.ToPod(
                        Instant.parse(end.getFinishedAt()).plus(REST_OF_THE_SECOND),
                        OperatorAction.Kind.RESTARTED,
                        pod.getMetadata().getNamespace(),
                        pod.getMetadata().getName(),
                        uid,
                        node))
                .forEach(restarts::add);
    }

    private static Stream<ContainerStateTerminated> ends(ContainerStatus container) {
        return Stream.of(container.getState(), container.getLastState())
                .flatMap(state -> Optional.ofNullable(state).stream())
                .flatMap(state -> Optional.ofNullable(state.getTerminated()).stream());
    }

    @Override
    public void close() {
        informer.close();
    }
}
