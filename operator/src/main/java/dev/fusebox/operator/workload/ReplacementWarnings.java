package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.status.GroupEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what defeats a profile that asks for lost pods to be replaced. Pure. */
record ReplacementWarnings(Workload workload, List<WorkloadPod> members, WorkloadAdapter adapter) {
    /** The faults of a bad night. A limit that allows so many gets no warning. */
    private static final int ENOUGH_REPLACEMENTS = 25;

    private static final String NO_RETRY =
            "Fusebox only watches a workload that allows no retry, and replaces none of its pods. "
                    + RunRules.HOW_TO_GET_RESTARTS;

    private record Template(String role, String container) {}

    List<GroupEvent> under(Profile profile) {
        List<GroupEvent> warnings = new ArrayList<>();
        profile.unattended()
                .whyWithheld()
                .map(WorkloadEvents::unattendedNotApplied)
                .ifPresent(warnings::add);
        if (profile.asksForReplacements() && isOnlyWatchedWithoutRetry()) {
            warnings.add(WorkloadEvents.podsNotReplaceable(NO_RETRY));
        } else if (profile.asksForReplacements()) {
            whyNoNewPod(profile)
                    .or(this::whySameNode)
                    .map(WorkloadEvents::podsNotReplaceable)
                    .ifPresent(warnings::add);
            lowestLimit().map(WorkloadEvents::endsAtReplacement).ifPresent(warnings::add);
        }
        return warnings;
    }

    /** Returns the same settings for the group's status, whose forecast needs them under every profile. */
    Stream<WorkloadGap> gaps() {
        if (isOnlyWatchedWithoutRetry()) {
            return Stream.of(new WorkloadGap(WorkloadGap.Kind.NO_RETRY, NO_RETRY));
        }
        boolean pinned = podSpecsOfMembers().stream().anyMatch(ReplacementWarnings::isPinned);
        Optional<WorkloadGap> node = whySameNode()
                .map(why -> new WorkloadGap(
                        pinned ? WorkloadGap.Kind.PINNED_TO_NODE : WorkloadGap.Kind.TOLERATES_TAINT, why));
        Optional<WorkloadGap> limit = lowestLimit()
                .map(lowest -> new WorkloadGap(
                        lowest.survived() == 0
                                ? WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT
                                : WorkloadGap.Kind.ENDS_AT_LATER_REPLACEMENT,
                        WorkloadEvents.endsAtReplacement(lowest).message()));
        return Stream.concat(limit.stream(), node.stream());
    }

    private boolean isOnlyWatchedWithoutRetry() {
        return !adapter.isWatchedOnly()
                && members.stream().flatMap(pod -> pod.wrapped().stream()).allMatch(WrappedCommand::defaultRestarts)
                && members.stream()
                        .flatMap(pod ->
                                pod.wrapped().map(its -> new Template(workload.roleOf(pod), its.container())).stream())
                        .distinct()
                        .anyMatch(template -> !adapter.allowsRetry(template.role(), template.container()));
    }

    private Optional<String> whyNoNewPod(Profile profile) {
        if (adapter.isWatchedOnly()) {
            return Optional.of(
                    "Fusebox only watches this kind, and replaces none of its pods. Use the profile training.");
        }
        GroupType type = GroupType.of(
                workload.pods(), WorkloadPod::supervised, pod -> false, profile.isForServers() && profile.readiness());
        if (!(type.isReplica() && workload.isRecreatedWithoutWrapper(adapter))
                && !members.stream().allMatch(WorkloadPod::supervised)) {
            return Optional.of(
                    "Fusebox replaces only pods whose command runs under fusebox-run, or servers whose LeaderWorkerSet recreates all pods. Unless a script of the image calls fusebox-run, label each pod template fusebox.dev/run, and check the group's condition MembersInjected.");
        }
        return members.stream().anyMatch(WorkloadPod::isBare)
                ? Optional.of("A pod without a controller is not created again. Run the pods as a Job or StatefulSet.")
                : Optional.empty();
    }

    private Optional<String> whySameNode() {
        List<JsonNode> podSpecs = podSpecsOfMembers();
        if (podSpecs.stream().anyMatch(ReplacementWarnings::isPinned)) {
            return Optional.of("A pod template names its node, so a new pod cannot leave it. Select a pool of nodes.");
        }
        return podSpecs.stream()
                        .flatMap(spec -> spec.path("tolerations").valueStream())
                        .anyMatch(ReplacementWarnings::toleratesOwnTaint)
                ? Optional.of(
                        "A pod template tolerates the taint fusebox.dev/unreachable, so a new pod can land on the same node. Tolerate only the keys that the pods need.")
                : Optional.empty();
    }

    private List<JsonNode> podSpecsOfMembers() {
        return members.stream()
                .map(workload::roleOf)
                .distinct()
                .flatMap(role -> adapter.roleSpec(role).findParents("containers").stream())
                .toList();
    }

    static boolean isPinned(JsonNode podSpec) {
        return !podSpec.path("nodeName").asText().isEmpty()
                || podSpec.path("nodeSelector").has("kubernetes.io/hostname");
    }

    private static boolean toleratesOwnTaint(JsonNode toleration) {
        return List.of("", "fusebox.dev/unreachable")
                        .contains(toleration.path("key").asText())
                && List.of("", "NoSchedule").contains(toleration.path("effect").asText());
    }

    private Optional<ReplacementLimit> lowestLimit() {
        return members.stream()
                .filter(pod -> pod.supervised() && !adapter.isWatchedOnly())
                .map(pod -> new Template(
                        workload.roleOf(pod),
                        pod.wrapped().map(WrappedCommand::container).orElse("")))
                .distinct()
                .flatMap(template -> adapter.replacementLimits(template.role(), template.container()))
                .filter(limit -> limit.survived() < ENOUGH_REPLACEMENTS)
                .min(Comparator.comparingLong(ReplacementLimit::survived));
    }
}
