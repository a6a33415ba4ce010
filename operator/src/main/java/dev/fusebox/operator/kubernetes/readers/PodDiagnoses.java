package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the problems with a pod's set-up that its spec and status show. Pure. */
final class PodDiagnoses {
    /** The annotation in which the chart's injection policy says why it left a pod alone. */
    private static final String NOT_INJECTED = "fusebox.dev/not-injected";

    /** The annotation in which that policy says why it did not put fusebox-run in front of the command. */
    private static final String NOT_WRAPPED = "fusebox.dev/not-wrapped";

    /** The default of {@code fusebox-run --wait}. A probe that tolerates so much is taken to allow for restarts. */
    private static final long TOLERANT_PROBE_SECONDS = 600;

    private static final int DEFAULT_FAILURE_THRESHOLD = 3;
    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final int AGENT_HEALTH_PORT = 7118;
    private static final int MAX_REASON = 200;
    private static final Pattern WAITING_REASON = Pattern.compile("[A-Za-z]{1,64}");
    private static final Set<String> PULL_ERRORS = Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull");

    private static final PodDiagnosis NOT_ASKED = new PodDiagnosis(
            Kind.NO_AGENT,
            "label the pod template or namespace fusebox.dev/inject=true (Kubernetes 1.36 or later) and replace the pod,"
                    + " or add the snippet from the chart's ConfigMap RELEASE-sidecar");
    private static final PodDiagnosis OPTED_OUT = new PodDiagnosis(
            Kind.NO_AGENT,
            "the pod has the label fusebox.dev/inject=false; remove it, or exclude the pod from the selector");
    private static final PodDiagnosis NEEDS_AGENT = new PodDiagnosis(
            Kind.NEEDS_AGENT,
            "the command fusebox-run comes with the agent, so the pod cannot start; add the agent, or remove"
                    + " fusebox-run from the command");
    private static final PodDiagnosis NO_IMAGE = new PodDiagnosis(
            Kind.NO_AGENT,
            "the agent's image cannot be pulled; check the chart's agentImage, and that its imagePullSecrets exist in"
                    + " this namespace");
    private static final PodDiagnosis BURSTABLE = new PodDiagnosis(
            Kind.LOWER_QOS_CLASS,
            "the agent makes this Guaranteed pod Burstable; use sidecar-guaranteed.yaml from the chart's ConfigMap"
                    + " RELEASE-sidecar, or replace an injected pod");
    private static final PodDiagnosis COUNTED_RESTARTS = new PodDiagnosis(
            Kind.COUNTED_RESTARTS,
            "with restartPolicy OnFailure, a restart in place counts against the Job's backoffLimit once per"
                    + " container; make sure that the limit is high, such as 2147483647");
    private static final PodDiagnosis NO_READINESS_PROBE = new PodDiagnosis(
            Kind.NO_READINESS_PROBE,
            "its agent has no readiness probe, so it stays in its Service while the group is broken; use"
                    + " sidecar-serving.yaml from the chart's ConfigMap RELEASE-sidecar, or replace an injected pod");

    private PodDiagnoses() {}

    static List<PodDiagnosis> of(Pod pod, Optional<Container> agent) {
        return agent.map(container -> withAgent(pod, container)).orElseGet(() -> withoutAgent(pod));
    }

    private static List<PodDiagnosis> withoutAgent(Pod pod) {
        boolean optedOut =
                "false".equals(LabelsAndAnnotations.labels(pod.getMetadata()).get("fusebox.dev/inject"));
        PodDiagnosis reason = reasonIn(pod, NOT_INJECTED)
                .map(text -> new PodDiagnosis(Kind.NO_AGENT, text))
                .orElse(optedOut ? OPTED_OUT : NOT_ASKED);
        boolean needsAgent = pod.getSpec().getContainers().stream()
                .flatMap(container -> container.getCommand().stream().limit(1))
                .anyMatch(command -> command.endsWith("/fusebox/bin/fusebox-run"));
        return needsAgent ? List.of(reason, NEEDS_AGENT) : List.of(reason);
    }

    private static List<PodDiagnosis> withAgent(Pod pod, Container agent) {
        PodStatus status = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        List<PodDiagnosis> found = new ArrayList<>();
        if (cannotPullAgent(status)) {
            found.add(NO_IMAGE);
        }
        if (!Objects.requireNonNullElse(pod.getSpec().getNodeName(), "").isEmpty()) {
            agentNotRunning(status)
                    .map(own -> unfinishedInitContainer(pod, status).orElse(own))
                    .ifPresent(found::add);
        }
        pod.getSpec().getContainers().stream()
                .flatMap(container -> strictLivenessProbe(container).stream())
                .findFirst()
                .ifPresent(found::add);
        SchedulingDiagnosis.of(pod, status, PodReader.restartsInPlace(agent)).ifPresent(found::add);
        if (PodReader.restartsInPlace(agent) && jobCountsRestarts(pod)) {
            found.add(COUNTED_RESTARTS);
        }
        if ("Burstable".equals(status.getQosClass()) && isGuaranteedWithoutAgent(pod)) {
            found.add(BURSTABLE);
        }
        Map<String, String> labels = LabelsAndAnnotations.labels(pod.getMetadata());
        if (labels.containsKey("fusebox.dev/run")
                && pod.getSpec().getContainers().stream().noneMatch(ContainersReader::isSupervised)) {
            found.add(notWrapped(pod));
        }
        if (BuiltInProfile.SERVING.text().equals(labels.get("fusebox.dev/group"))
                && agent.getReadinessProbe() == null) {
            found.add(NO_READINESS_PROBE);
        }
        ContainersReader containers = new ContainersReader(pod);
        found.addAll(DeviceContainers.diagnoses(pod, containers));
        found.addAll(containers.ends());
        return List.copyOf(found);
    }

    private static PodDiagnosis notWrapped(Pod pod) {
        String reason = reasonIn(pod, NOT_WRAPPED)
                .orElse("fusebox.dev/run works only where a label adds the agent, with groupsByLabel.enabled; write"
                        + " fusebox-run in the command yourself");
        return new PodDiagnosis(Kind.NOT_WRAPPED, "its command is not wrapped: " + reason);
    }

    /** Returns the annotation as one short line. The pod's author may have written it. */
    private static Optional<String> reasonIn(Pod pod, String annotation) {
        return Optional.ofNullable(
                        LabelsAndAnnotations.annotations(pod.getMetadata()).get(annotation))
                .map(text ->
                        text.substring(0, Math.min(MAX_REASON, text.length())).replaceAll("\\P{Print}", "?"));
    }

    private static Optional<PodDiagnosis> unfinishedInitContainer(Pod pod, PodStatus status) {
        return pod.getSpec().getInitContainers().stream()
                .takeWhile(container -> !container.getName().equals(PodReader.AGENT_CONTAINER))
                .filter(container -> status.getInitContainerStatuses().stream()
                        .anyMatch(its -> its.getName().equals(container.getName())
                                && !Boolean.TRUE.equals(
                                        container.getRestartPolicy() == null ? its.getReady() : its.getStarted())))
                .findFirst()
                .map(container -> new PodDiagnosis(
                        Kind.AGENT_NOT_RUNNING, "it waits for its init container " + container.getName()));
    }

    private static Optional<PodDiagnosis> agentNotRunning(PodStatus status) {
        ContainerState state = Stream.concat(
                        status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream())
                .filter(container -> container.getName().equals(PodReader.AGENT_CONTAINER))
                .flatMap(container -> Stream.ofNullable(container.getState()))
                .findFirst()
                .orElseGet(ContainerState::new);
        if (state.getRunning() != null) {
            return Optional.empty();
        }
        String reason = Optional.ofNullable(state.getWaiting())
                .map(ContainerStateWaiting::getReason)
                .filter(WAITING_REASON.asMatchPredicate())
                .orElse("");
        String what = state.getTerminated() != null || reason.equals("CrashLoopBackOff")
                ? "its agent's container has ended"
                : "its agent's container has not started";
        return Optional.of(new PodDiagnosis(Kind.AGENT_NOT_RUNNING, reason.isEmpty() ? what : what + ": " + reason));
    }

    private static Optional<PodDiagnosis> strictLivenessProbe(Container container) {
        return Optional.ofNullable(container.getLivenessProbe())
                .filter(probe -> !asksAgent(probe))
                .map(PodDiagnoses::toleratedSeconds)
                .filter(seconds -> seconds < TOLERANT_PROBE_SECONDS && ContainersReader.isSupervised(container))
                .map(seconds -> new PodDiagnosis(
                        Kind.LIVENESS_PROBE,
                        "the liveness probe of container " + container.getName() + " kills it if a restart by"
                                + " fusebox-run takes about " + seconds + " s, because the kubelet does not see that"
                                + " restart; run a server without fusebox-run, or let the probe tolerate ten"
                                + " minutes of failures"));
    }

    /** The agent answers while the program restarts. */
    private static boolean asksAgent(Probe probe) {
        HTTPGetAction request = probe.getHttpGet();
        return request != null
                && "/healthz".equals(request.getPath())
                && new IntOrString(AGENT_HEALTH_PORT).equals(request.getPort());
    }

    private static long toleratedSeconds(Probe probe) {
        long failures = Objects.requireNonNullElse(probe.getFailureThreshold(), DEFAULT_FAILURE_THRESHOLD);
        return failures * Objects.requireNonNullElse(probe.getPeriodSeconds(), DEFAULT_PERIOD_SECONDS);
    }

    private static boolean cannotPullAgent(PodStatus status) {
        return status.getInitContainerStatuses().stream()
                .filter(container -> container.getName().equals(PodReader.AGENT_CONTAINER))
                .flatMap(container -> Stream.ofNullable(container.getState()))
                .flatMap(state -> Stream.ofNullable(state.getWaiting()))
                .anyMatch(waiting -> PULL_ERRORS.contains(String.valueOf(waiting.getReason())));
    }

    private static boolean jobCountsRestarts(Pod pod) {
        return "OnFailure".equals(pod.getSpec().getRestartPolicy())
                && pod.getMetadata().getOwnerReferences().stream().anyMatch(owner -> "Job".equals(owner.getKind()));
    }

    private static boolean isGuaranteedWithoutAgent(Pod pod) {
        return pod.getSpec().getResources() == null
                && Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                        .filter(container -> !container.getName().equals(PodReader.AGENT_CONTAINER))
                        .map(Container::getResources)
                        .allMatch(resources -> resources != null && requestsEqualLimits(resources));
    }

    private static boolean requestsEqualLimits(ResourceRequirements resources) {
        return Stream.of("cpu", "memory")
                .allMatch(name -> resources.getLimits().containsKey(name)
                        && Objects.equals(
                                resources.getLimits().get(name),
                                resources.getRequests().get(name)));
    }
}
