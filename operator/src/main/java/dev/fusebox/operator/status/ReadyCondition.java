package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Availability;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.rules.Startup;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Computes the condition Ready. */
final class ReadyCondition {
    private ReadyCondition() {}

    static ConditionDraft of(GroupState state) {
        if (state.selected().isEmpty()) {
            return withoutLivePods(state);
        }
        if (state.selected().stream().allMatch(pod -> pod.diagnosis(Kind.GATED).isPresent())) {
            return ConditionDraft.no(
                    ConditionReason.READY,
                    ConditionReason.SCHEDULING_GATED,
                    "All pods wait to be admitted" + ConditionComposer.obstacles(state) + ".");
        }
        return switch (state.fuse()) {
            case INTACT -> failedDeviceContainer(state).orElseGet(() -> intact(state));
            case FORMING ->
                ConditionDraft.no(ConditionReason.READY, ConditionReason.FORMING, ConditionComposer.waiting(state));
            case BURNT ->
                ConditionDraft.no(ConditionReason.READY, ConditionReason.BURNT, ConditionComposer.waiting(state));
            case NONE -> withoutEpoch(state);
        };
    }

    /** A StatefulSet may create its second pod only when the first has started. */
    private static ConditionDraft withoutEpoch(GroupState state) {
        List<String> starting = state.selected().stream()
                .filter(pod -> isStarting(state, pod))
                .map(PodFact::name)
                .toList();
        boolean planned = state.availability().wanted().isPresent()
                && !state.availability().afterFailure()
                && !starting.isEmpty();
        return planned
                ? ConditionDraft.no(
                        ConditionReason.READY,
                        ConditionReason.MEMBERS_STARTING,
                        "Starting: " + NameList.of(starting) + ". " + ConditionComposer.waiting(state))
                : ConditionDraft.no(
                        ConditionReason.READY, ConditionReason.TOO_FEW_MEMBERS, ConditionComposer.waiting(state));
    }

    private static boolean isStarting(GroupState state, PodFact pod) {
        return state.availability().of(pod.uid()).isStarting();
    }

    /** Such a crash burns no fuse if another container keeps the pod alive, and the agent has no lifeline from it. */
    private static Optional<ConditionDraft> failedDeviceContainer(GroupState state) {
        String pods = DiagnosisText.of(state.selected(), Kind.DEVICE_CONTAINER_FAILED);
        return pods.isEmpty()
                ? Optional.empty()
                : Optional.of(ConditionDraft.no(
                        ConditionReason.READY,
                        ConditionReason.DEVICE_CONTAINER_FAILED,
                        "The fuse is intact, but the job has lost a program" + pods + "."));
    }

    /** Returns Ready for a group whose pods have all ended or terminate. Its job is over, unless one is stuck. */
    private static ConditionDraft withoutLivePods(GroupState state) {
        Availability availability = state.availability();
        if (availability.wanted().equals(OptionalInt.of(0))) {
            return ConditionDraft.yes(
                    ConditionReason.READY, ConditionReason.SCALED_TO_ZERO, "The workload wants no pod.");
        }
        if (availability.wanted().isPresent() && availability.afterFailure()) {
            return ConditionDraft.no(
                    ConditionReason.READY, ConditionReason.TOO_FEW_MEMBERS, "No pod runs" + lacking(state) + ".");
        }
        if (state.unreplaced().isEmpty() || state.remediation().stall().isEmpty()) {
            return ConditionDraft.no(
                    ConditionReason.READY, ConditionReason.NO_PODS_SELECTED, ConditionComposer.NO_PODS);
        }
        return ConditionDraft.no(
                ConditionReason.READY,
                ConditionReason.TOO_FEW_MEMBERS,
                "Only terminating pods are left: "
                        + NameList.of(
                                state.unreplaced().stream().map(PodFact::name).toList())
                        + ". The condition Stalled says what to do.");
    }

    /**
     * Returns Ready for an intact group. A minMembers above the default declares that this many members are enough.
     * With the default, all selected pods are needed: a job of six needs six, also after a failed one was evicted.
     */
    private static ConditionDraft intact(GroupState state) {
        int there = state.healthy();
        int all = wanted(state);
        int needed = state.minMembers() > GroupSpec.DEFAULT_MIN_MEMBERS ? state.minMembers() : expected(state);
        String whole = there == 1 ? "The only member is healthy." : "All " + there + " members watch each other.";
        String count = there + " of " + all
                + (state.availability().startups().isEmpty() ? " members watch each other" : " members are healthy");
        String message = there >= all ? whole : count + absent(state) + ConditionComposer.obstacles(state) + ".";
        if (there >= needed) {
            return ConditionDraft.yes(ConditionReason.READY, ConditionReason.GROUP_INTACT, message);
        }
        long starting =
                state.selected().stream().filter(pod -> isStarting(state, pod)).count();
        boolean planned = !state.availability().afterFailure()
                && starting > 0
                && there + starting == state.selected().size();
        return ConditionDraft.no(
                ConditionReason.READY,
                planned ? ConditionReason.MEMBERS_STARTING : ConditionReason.MEMBERS_MISSING,
                message);
    }

    /** Returns the number of pods that the group has, or has to get back to after a failure. */
    private static int expected(GroupState state) {
        return Math.max(state.selected().size() + state.availability().unreplaced(), state.minMembers());
    }

    /** Returns the size of the whole group. In a rollout, it includes a pod that is yet to be created. */
    static int wanted(GroupState state) {
        return Math.max(expected(state), state.availability().wanted().orElse(0));
    }

    /**
     * Returns whether the group is short of pods although none has failed: in a rollout, or between the deletion of a
     * job's first pod and the burn.
     */
    static boolean lacksOnlyNewPods(GroupState state) {
        int wanted = state.isService() ? state.availability().wanted().orElse(0) : wanted(state);
        return wanted > state.selected().size()
                && state.fuse() == Fuse.INTACT
                && state.healthy() == state.selected().size()
                && !state.availability().afterFailure();
    }

    /** Returns the names of the pods that are not healthy members, grouped by reason. */
    private static String absent(GroupState state) {
        Set<String> healthy = state.healthyMembers();
        Map<String, Case> cases = state.cases().stream().collect(Collectors.toMap(Case::uid, open -> open));
        Map<String, List<String>> names = new TreeMap<>();
        List<PodFact> diagnosed = new ArrayList<>();
        for (PodFact pod : state.selected()) {
            if (healthy.contains(pod.uid())) {
                continue;
            }
            Optional<Case> open = Optional.ofNullable(cases.get(pod.uid()));
            Optional<String> why = ofStart(state, pod, open).or(() -> open.map(c -> c.verdict() + " on " + c.node()));
            if (pod.injected()
                    && open.isEmpty()
                    && pod.diagnosis(Kind.NOT_PRESENT).isPresent()) {
                diagnosed.add(pod);
            } else {
                why = why.or(() -> Optional.of(pod.injected() ? "Not joined yet" : "Without an agent"));
            }
            why.ifPresent(label ->
                    names.computeIfAbsent(label, key -> new ArrayList<>()).add(pod.name()));
        }
        return names.entrySet().stream()
                        .map(why -> ". " + why.getKey() + ": " + NameList.of(why.getValue()))
                        .collect(Collectors.joining())
                + DiagnosisText.of(diagnosed, Kind.NOT_PRESENT)
                + lacking(state);
    }

    /** The status of an unreachable pod may be out of date, unless it shows a restart in place. */
    private static Optional<String> ofStart(GroupState state, PodFact pod, Optional<Case> open) {
        Startup startup = state.availability().of(pod.uid());
        if (open.filter(c -> c.is(VerdictKind.UNREACHABLE)).isPresent()
                && pod.containers().start().stage().runs()) {
            return Optional.empty();
        }
        if (pod.containers().start().rerun().initFails()) {
            return Optional.of("An init container fails");
        }
        if (startup.crashLoop()) {
            return Optional.of("Crashing again and again");
        }
        String miss = startup.miss().isEmpty() ? "" : " (" + startup.miss() + ")";
        return switch (startup.phase()) {
            case PROTECTED, UNPROTECTED -> Optional.of("Starting" + miss);
            case UNCHECKED -> Optional.of("Has never passed the check" + miss);
            case UNREADY -> Optional.of("No longer ready").filter(_ -> open.isEmpty());
            case DOWN -> Optional.of("Not running").filter(_ -> !pod.node().isEmpty());
            case FAILS_CHECK -> Optional.of("Failing the check");
            case DONE -> Optional.empty();
        };
    }

    private static String lacking(GroupState state) {
        int unreplaced = state.availability().unreplaced();
        int uncreated = state.minMembers() - state.selected().size();
        int planned = wanted(state) - state.selected().size();
        if (unreplaced > Math.max(0, uncreated)
                || (unreplaced > 0 && state.selected().isEmpty())) {
            String terminating =
                    NameList.of(state.unreplaced().stream().map(PodFact::name).toList());
            return ". Pods still to be replaced or created: " + unreplaced
                    + (state.unreplaced().isEmpty() ? "" : ". Terminating: " + terminating);
        }
        return planned > 0 ? ". Pods not created yet: " + planned : "";
    }
}
