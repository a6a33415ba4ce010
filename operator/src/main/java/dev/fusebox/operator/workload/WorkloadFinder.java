package dev.fusebox.operator.workload;

import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.kubernetes.requests.Read;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Sorts a namespace's pods into workloads, and finds their profiles. A supplier is called only if a pod needs it, so a
 * namespace with only hand-written groups costs no request here.
 *
 * @param namespaceLabel the profile that the namespace names
 * @param profiles its FailureGroupProfiles by name; absent if the cluster lacks their definition
 * @param unattendedIsGranted whether the chart's unattended.namespaces names the namespace
 */
public record WorkloadFinder(
        NamespaceView view,
        Supplier<Read<String>> namespaceLabel,
        Supplier<Read<Map<String, Profile>>> profiles,
        boolean unattendedIsGranted) {
    /** Pods with a profile of their own come first. The leader of a LeaderWorkerSet replica has the first name. */
    private static final Comparator<WorkloadPod> ORDER = Comparator.comparing(
                    (WorkloadPod pod) -> !pod.labels().containsKey(WorkloadPod.GROUP))
            .thenComparing(WorkloadPod::name);

    /** Returns the workloads that have a created group, or may need one. */
    public List<Workload> find() {
        if (view.pods().stream().noneMatch(this::isCandidate)) {
            return List.of();
        }
        return view.pods().stream()
                .filter(pod -> !pod.ending())
                .sorted(ORDER)
                .collect(Collectors.groupingBy(this::key, LinkedHashMap::new, Collectors.toUnmodifiableList()))
                .entrySet()
                .stream()
                .flatMap(each -> workload(each.getKey(), each.getValue()).stream())
                .toList();
    }

    /** Returns the workloads of known kinds whose wrapped commands are all in hand-written groups. They have no profile. */
    public List<Workload> findInHandWrittenGroups() {
        return view.pods().stream()
                .filter(pod -> !pod.ending() && pod.wrapped().isPresent())
                .sorted(ORDER)
                .collect(Collectors.groupingBy(
                        pod -> WorkloadKey.of(pod, List.of()), LinkedHashMap::new, Collectors.toUnmodifiableList()))
                .entrySet()
                .stream()
                .filter(each -> each.getKey().kind().isKnown()
                        && each.getValue().stream().allMatch(this::hasHandWrittenGroup))
                .map(each -> new Workload(
                        each.getKey(), each.getValue().getFirst(), each.getValue(), List.of(), "", new Read.Absent<>()))
                .toList();
    }

    private boolean hasHandWrittenGroup(WorkloadPod pod) {
        List<ExistingGroup> groups = view.groupsOf(pod);
        return !groups.isEmpty() && groups.stream().noneMatch(ExistingGroup::isCreated);
    }

    private Optional<Workload> workload(WorkloadKey key, List<WorkloadPod> pods) {
        List<ExistingGroup> groups = pods.stream()
                .flatMap(pod -> view.groupsOf(pod).stream())
                .distinct()
                .sorted(Comparator.comparing(ExistingGroup::name))
                .toList();
        return pods.stream()
                .filter(this::isCandidate)
                .findFirst()
                .map(first -> new Workload(
                        key, first, pods, groups, profileName(first).found().orElse(""), asGranted(profile(first))));
    }

    private Read<Profile> asGranted(Read<Profile> read) {
        return !unattendedIsGranted && read instanceof Read.Found<Profile> found
                ? new Read.Found<>(found.value().withoutGrant())
                : read;
    }

    private boolean isCandidate(WorkloadPod pod) {
        return pod.mayNeedGroup() && !hasHandWrittenGroup(pod) && !(profileName(pod) instanceof Read.Absent<String>);
    }

    private WorkloadKey key(WorkloadPod pod) {
        return WorkloadKey.of(pod, profile(pod).found().map(Profile::groupBy).orElse(List.of()));
    }

    /** A created group keeps its profile when the label is removed, so that its size stays up to date. */
    private Read<String> profileName(WorkloadPod pod) {
        String own = pod.labels().get(WorkloadPod.GROUP);
        if (own != null) {
            return new Read.Found<>(own);
        }
        Read<String> inherited = pod.optsOut() ? new Read.Absent<>() : namespaceLabel.get();
        return inherited
                .found()
                .or(() -> view.groupsOf(pod).stream()
                        .filter(ExistingGroup::isCreated)
                        .map(ExistingGroup::profile)
                        .findFirst())
                .<Read<String>>map(Read.Found::new)
                .orElse(inherited);
    }

    private Read<Profile> profile(WorkloadPod pod) {
        return switch (profileName(pod)) {
            case Read.Found<String> name ->
                BuiltInProfile.named(name.value())
                        .filter(builtIn -> builtIn.isReserved() || hasNoProfileNamed(name.value()))
                        .<Read<Profile>>map(builtIn -> new Read.Found<>(Profile.builtIn(builtIn)))
                        .orElseGet(() -> custom(name.value()));
            case Read.Unknown<String> failed -> new Read.Unknown<>(failed.why());
            case Read.Absent<String> none -> new Read.Absent<>();
        };
    }

    private boolean hasNoProfileNamed(String name) {
        return switch (profiles.get()) {
            case Read.Found<Map<String, Profile>> all -> !all.value().containsKey(name);
            case Read.Unknown<Map<String, Profile>> failed -> false;
            case Read.Absent<Map<String, Profile>> none -> true;
        };
    }

    private Read<Profile> custom(String name) {
        String unknown = "The profile \"" + name + "\" is unknown";
        return switch (profiles.get()) {
            case Read.Found<Map<String, Profile>> all ->
                Optional.ofNullable(all.value().get(name))
                        .<Read<Profile>>map(Read.Found::new)
                        .orElseGet(() -> new Read.Unknown<>(unknown + ". Create a FailureGroupProfile of that name in"
                                + " this namespace, or set the label " + WorkloadPod.GROUP
                                + " to training, unattended or serving."));
            case Read.Unknown<Map<String, Profile>> failed -> new Read.Unknown<>(failed.why());
            case Read.Absent<Map<String, Profile>> none ->
                new Read.Unknown<>(unknown + ", because the cluster lacks the CustomResourceDefinition of"
                        + " FailureGroupProfile. Apply the chart's definition, or use a built-in profile.");
        };
    }
}
