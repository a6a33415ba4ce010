package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts a Pod into a {@link PodFact}. The zone is left empty, because it comes from the node. Pure. */
public final class PodReader {
    static final String AGENT_CONTAINER = "fusebox-agent";
    /** The audience of the tokens with which agents request a certificate. */
    private static final String AUDIENCE = "fusebox.dev";

    private static final String PLAIN_TEXT = "--insecure";
    private static final String PEER_PORT = "fusebox-peers";

    private static final String LEADER_WORKER_SET = "leaderworkerset.sigs.k8s.io/name";
    private static final String JOB_SET = "jobset.sigs.k8s.io/jobset-name";

    private PodReader() {}

    /** Returns the fields of the pod that the operator uses. */
    public static PodFact fact(Pod stored) {
        Pod pod = MarkReader.withoutMark(stored);
        ObjectMeta metadata = pod.getMetadata();
        Optional<PodStatus> status = Optional.ofNullable(pod.getStatus());
        Optional<Container> agent = Stream.concat(
                        pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .filter(c -> c.getName().equals(AGENT_CONTAINER))
                .findFirst();
        ContainersReader containers = new ContainersReader(pod);
        // Most pods of a cluster are in no group and resemble each other, so common strings are stored once.
        return new PodFact(
                metadata.getUid(),
                metadata.getNamespace().intern(),
                metadata.getName(),
                LabelsAndAnnotations.internedLabels(metadata),
                Optional.ofNullable(pod.getSpec().getNodeName()).orElse("").intern(),
                "",
                status.map(PodStatus::getPodIP).orElse(""),
                agent.flatMap(PodReader::peerPort).orElse(PodFact.DEFAULT_PEER_PORT),
                agent.filter(a -> canHaveCertificate(pod, a)).isPresent(),
                agent.isPresent(),
                metadata.getDeletionTimestamp() != null
                        || status.filter(PodReader::nodeShutsDown).isPresent(),
                status.filter(PodReader::evicted).isPresent(),
                containers.finished(),
                status.map(PodStatus::getPhase).filter("Running"::equals).isPresent(),
                status.map(s -> isUnreadyOnlyForItsGroup(s) ? ConditionStatus.TRUE : ready(s))
                        .orElse(ConditionStatus.UNKNOWN),
                containers.fact(agent.isPresent()),
                containers.command(),
                owner(metadata),
                LabelsAndAnnotations.excluded(metadata),
                agent.filter(PodReader::restartsInPlace).isPresent(),
                SchedulingReader.read(pod),
                PodDiagnoses.of(pod, agent),
                MarkReader.mark(stored));
    }

    /** Returns the pod as an operator that issues certificates sees it: an agent that cannot get one is at fault. */
    public static PodFact demandingCertificate(PodFact pod) {
        return pod.withDiagnosis(
                PodDiagnosis.Kind.NO_CERTIFICATE,
                Optional.of("its agent has --insecure or no token for a certificate, and the operator accepts only TLS;"
                                + " add the agent again from the chart's ConfigMap RELEASE-sidecar, or replace an"
                                + " injected pod")
                        .filter(text -> pod.injected() && !pod.peerTls()));
    }

    /** Returns whether the agent has a RestartAllContainers rule. */
    static boolean restartsInPlace(Container agent) {
        return agent.getRestartPolicyRules().stream().anyMatch(rule -> "RestartAllContainers".equals(rule.getAction()));
    }

    /** Returns whether the agent has a token for a certificate and no {@code --insecure}. Agents use the same rule. */
    private static boolean canHaveCertificate(Pod pod, Container agent) {
        Set<String> mounted =
                agent.getVolumeMounts().stream().map(VolumeMount::getName).collect(Collectors.toSet());
        return !agent.getArgs().contains(PLAIN_TEXT)
                && !agent.getCommand().contains(PLAIN_TEXT)
                && pod.getSpec().getVolumes().stream()
                        .filter(volume -> mounted.contains(volume.getName()) && volume.getProjected() != null)
                        .flatMap(volume -> volume.getProjected().getSources().stream())
                        .map(VolumeProjection::getServiceAccountToken)
                        .anyMatch(token -> token != null && AUDIENCE.equals(token.getAudience()));
    }

    private static Optional<Integer> peerPort(Container agent) {
        return agent.getPorts().stream()
                .filter(p -> PEER_PORT.equals(p.getName()))
                .map(ContainerPort::getContainerPort)
                .findFirst();
    }

    /** In a graceful node shutdown, the kubelet runs preStop and then marks the pod as Failed without deleting it. */
    private static boolean nodeShutsDown(PodStatus status) {
        return "Terminated".equals(status.getReason())
                && status.getConditions().stream().anyMatch(c -> c.getType().equals("DisruptionTarget"));
    }

    private static boolean evicted(PodStatus status) {
        return status.getConditions().stream()
                .anyMatch(c -> c.getType().equals("DisruptionTarget") && "EvictionByEvictionAPI".equals(c.getReason()));
    }

    /**
     * Returns whether only the agent's readiness probe fails. That repeats the members' own verdict, so it must not
     * count as the independent evidence that a repair needs.
     */
    private static boolean isUnreadyOnlyForItsGroup(PodStatus status) {
        List<ContainerStatus> unready = Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> !Boolean.TRUE.equals(container.getReady()))
                .toList();
        return ready(status) == ConditionStatus.FALSE
                && unready.size() == 1
                && unready.getFirst().getName().equals(AGENT_CONTAINER)
                && Boolean.TRUE.equals(unready.getFirst().getStarted());
    }

    private static ConditionStatus ready(PodStatus status) {
        return status.getConditions().stream()
                .filter(c -> c.getType().equals("Ready"))
                .map(PodCondition::getStatus)
                .findFirst()
                .map(ConditionStatus::of)
                .orElse(ConditionStatus.UNKNOWN);
    }

    /** Returns the pod's owner, with the UID of its direct controller. */
    private static Owner owner(ObjectMeta metadata) {
        Map<String, String> labels = LabelsAndAnnotations.labels(metadata);
        Optional<OwnerReference> controller = Optional.ofNullable(metadata.getOwnerReferences()).stream()
                .flatMap(List::stream)
                .filter(o -> Boolean.TRUE.equals(o.getController()))
                .findFirst();
        String uid = controller.map(OwnerReference::getUid).orElse("");
        String set = labels.get(LEADER_WORKER_SET);
        if (set != null) {
            return new Owner("leaderworkerset.x-k8s.io/v1", "LeaderWorkerSet", set, uid);
        }
        String jobs = labels.get(JOB_SET);
        if (jobs != null) {
            return new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", jobs, uid);
        }
        return controller
                .map(o -> new Owner(o.getApiVersion(), o.getKind(), o.getName(), o.getUid()).orItsDeployment(labels))
                .orElse(Owner.NONE);
    }
}
