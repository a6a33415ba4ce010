package dev.fusebox.operator.workload;

import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.WrappedCommand;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fields of an unfinished pod that decide about its group. A failed pod counts as ending while its Job keeps it for
 * its {@link IndexFailures}, because they tell how long the successor takes.
 *
 * @param controller its direct controller, or the pod itself if it has none
 * @param injected whether it has an agent
 * @param down whether it is a StatefulSet's pod whose containers have not started, or wait for a restart
 * @param statedSize the number in its annotation {@code fusebox.dev/size}; 0 if there is none
 * @param replicaSize the size of its LeaderWorkerSet replica; 0 if there is none
 * @param service the name of its governing Service; empty if it has none
 */
public record WorkloadPod(
        String uid,
        String name,
        Map<String, String> labels,
        Owner controller,
        boolean injected,
        boolean ending,
        boolean down,
        int statedSize,
        int replicaSize,
        String service,
        boolean supervised,
        Optional<WrappedCommand> wrapped,
        IndexFailures earlier) {
    /** The label by which a pod or namespace names a profile. */
    public static final String GROUP = "fusebox.dev/group";

    static final String RUN = "fusebox.dev/run";
    static final String INJECT = "fusebox.dev/inject";
    static final String SIZE = "fusebox.dev/size";

    private static final String JOB_FINALIZER = "batch.kubernetes.io/job-tracking";

    /** Reads a pod, and shares the strings of its fact. Returns empty if it has finished or matters to no group. */
    public static Optional<WorkloadPod> of(Pod pod, PodFact fact) {
        String phase =
                Optional.ofNullable(pod.getStatus()).map(PodStatus::getPhase).orElse("");
        Map<String, String> annotations =
                Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of());
        IndexFailures earlier = IndexFailures.in(annotations);
        boolean failed = phase.equals("Failed");
        if (phase.equals("Succeeded") || (failed && !(earlier.all() > 0 && pod.hasFinalizer(JOB_FINALIZER)))) {
            return Optional.empty();
        }
        Owner controller = Stream.ofNullable(pod.getMetadata().getOwnerReferences())
                .flatMap(List::stream)
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .map(owner -> new Owner(owner.getApiVersion(), owner.getKind(), owner.getName(), owner.getUid()))
                .findFirst()
                .orElseGet(() -> new Owner("v1", "Pod", fact.name(), fact.uid()));
        boolean down = WorkloadKind.of(fact.owner()) == WorkloadKind.STATEFUL_SET
                && (!fact.running() || fact.containers().comingBack().isPresent());
        return Optional.of(new WorkloadPod(
                        fact.uid(),
                        fact.name(),
                        fact.labels(),
                        controller.equals(fact.owner()) ? fact.owner() : controller,
                        fact.injected(),
                        failed || fact.ending(),
                        down,
                        number(annotations.getOrDefault(SIZE, "")),
                        number(annotations.getOrDefault("leaderworkerset.sigs.k8s.io/size", "")),
                        Objects.requireNonNullElse(pod.getSpec().getSubdomain(), "")
                                .intern(),
                        fact.command().supervised(),
                        // A change of readiness must not cause a read of the workload.
                        fact.command()
                                .wrapped()
                                .map(its ->
                                        new WrappedCommand(its.container(), Optional.empty(), its.defaultRestarts())),
                        earlier))
                .filter(read ->
                        read.mayNeedGroup() || WorkloadKind.of(controller).isKnown());
    }

    /** Returns the whole number in the text, or 0. */
    static int number(String text) {
        return !text.isEmpty() && text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }

    /** Returns whether the pod names a profile, or has an agent and accepts the profile of its namespace. */
    public boolean mayNeedGroup() {
        return labels.containsKey(GROUP) || (injected && !optsOut());
    }

    /** Returns whether the pod's own labels ask for a group. Its author then expects a warning if it gets none. */
    boolean asksForGroup() {
        return labels.containsKey(GROUP) || labels.containsKey(RUN);
    }

    /** Returns the pod with its supervisor's report. */
    public WorkloadPod with(RankReport report) {
        return new WorkloadPod(
                uid,
                name,
                labels,
                controller,
                injected,
                ending,
                down,
                statedSize,
                replicaSize,
                service,
                supervised,
                wrapped.map(command -> command.with(report)),
                earlier);
    }

    /** Returns whether a label has wrapped its command, and its supervisor has not said that it needs no rank. */
    boolean mayNeedRank() {
        return wrapped.filter(WrappedCommand::mayNeedRank).isPresent();
    }

    /** Returns whether a label has wrapped its command, and its supervisor has yet to report. */
    boolean awaitsReport() {
        return wrapped.filter(command -> command.report().isEmpty()).isPresent();
    }

    /** Returns its controller, or the Deployment behind that. */
    public Owner owner() {
        return controller.orItsDeployment(labels);
    }

    boolean isBare() {
        return controller.uid().equals(uid);
    }

    boolean optsOut() {
        return "false".equals(labels.get(INJECT));
    }

    /** Returns those of the labels that the pod has. */
    Map<String, String> labelsOf(List<String> keys) {
        return keys.stream()
                .distinct()
                .filter(labels::containsKey)
                .collect(Collectors.toUnmodifiableMap(key -> key, key -> labels.getOrDefault(key, "")));
    }
}
