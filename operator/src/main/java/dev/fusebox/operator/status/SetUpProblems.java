package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.facts.IgnoredSettings;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.rules.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the gaps between what a group's labels and spec ask for, and what it gets. The messages name no pod, so they
 * stay the same while pods are replaced. Pure.
 */
final class SetUpProblems {
    /** The rules that only a changed setting satisfies. The others depend on pods, nodes and budgets, which change. */
    private static final Set<Reason> ABOUT_SETTINGS = Set.of(
            Reason.MODE_OBSERVE,
            Reason.NO_ACTION_CONFIGURED,
            Reason.MARK_ONLY,
            Reason.NODE_ACTIONS_NOT_ALLOWED,
            Reason.PEERS_ONLY_NEVER_DELETE);

    private SetUpProblems() {}

    static Stream<Problem> of(GroupState state) {
        Protection protection = state.protection();
        return Stream.of(
                        ofPolicy(state.remediation().policy()),
                        state
                                .remediation()
                                .stallAhead()
                                .map(ahead -> Problem.error(ConditionReason.of(ahead.kind()), ahead.message(), ""))
                                .stream(),
                        ofRepairs(state),
                        state.type().stream()
                                .flatMap(type -> state.ignored().stream().map(each -> ofIgnored(type, each))),
                        ofPods(state),
                        steppedAside(state).stream(),
                        ignoredOptions(protection).stream(),
                        protection.gaps().stream().map(SetUpProblems::ofWorkload),
                        protection.weaknesses().stream().sorted().map(SetUpProblems::ofWeakness))
                .flatMap(problems -> problems);
    }

    private static Stream<Problem> ofPolicy(RemediationPolicy policy) {
        Optional<Problem> withheld = policy.unattended()
                .whyWithheld()
                .map(why -> new Problem(
                        ConditionReason.UNATTENDED_NOT_APPLIED,
                        true,
                        ConditionReason.REMEDIATION_ALLOWED,
                        why,
                        "Have the namespace added to the chart's unattended.namespaces."));
        Optional<Problem> paused = Optional.of(Problem.warning(
                        ConditionReason.PAUSED,
                        "The group is paused, so it gets no repair, and no restart after a hang.",
                        "Run kubectl fusebox resume."))
                .filter(_ -> !policy.pauseRequests().isEmpty());
        return Stream.concat(withheld.stream(), paused.stream());
    }

    /** Returns one problem for each rule. A pause and a stall are listed already. */
    private static Stream<Problem> ofRepairs(GroupState state) {
        Optional<String> stall = state.remediation().stalls().first().map(shown -> ConditionReason.of(shown.kind()));
        Map<Reason, String> settings = state.protection().blockedRepairs().stream()
                .filter(blocked -> blocked.rule() != Reason.PAUSED
                        && !stall.equals(Optional.of(blocked.rule().text())))
                .collect(Collectors.toMap(
                        BlockedRepair::rule, BlockedRepair::setting, (a, b) -> a + " and " + b, TreeMap::new));
        // While a failed pod is not replaced, too few nodes may be left to confirm another failure.
        return settings.entrySet().stream()
                .filter(same -> same.getKey() != Reason.NO_QUORUM
                        || state.availability().unreplaced() == 0)
                .map(same -> new Problem(
                        ProblemReason.REPAIR_NOT_APPLIED,
                        ABOUT_SETTINGS.contains(same.getKey()),
                        "",
                        "The spec asks for " + same.getValue() + ", which will not happen. The rule "
                                + same.getKey().text() + " says: "
                                + same.getKey().message() + ".",
                        ""));
    }

    private static Problem ofIgnored(GroupType type, IgnoredSettings ignored) {
        String settings = String.join(" and ", ignored.settings());
        String lead = "Fusebox ignores " + settings + " in this " + type.text();
        String remove = "Remove " + settings + " from the group or its profile";
        return switch (ignored.cause()) {
            case REPLACE_IS_SET ->
                Problem.warning(
                        ProblemReason.SETTING_IGNORED,
                        lead + ", because remediation.replace repairs its pods.",
                        remove + ".");
            case NOT_A_JOB ->
                Problem.warning(
                        ProblemReason.SETTING_IGNORED,
                        lead + ", because no command runs under fusebox-run.",
                        remove + ". If the pods run a job, label their template fusebox.dev/run instead.");
            case CONTROLLER_RESTARTS ->
                Problem.warning(
                        ProblemReason.SETTING_IGNORED,
                        lead + ", because the pods' own controller restarts them together.",
                        remove + ".");
        };
    }

    private static Stream<Problem> ofPods(GroupState state) {
        RemediationPolicy policy = state.remediation().policy();
        boolean restartsInPlace =
                policy.allowsLocalRestarts() && policy.podAction() == RemediationPolicy.PodAction.RESTART;
        return Stream.of(
                        diagnosed(state, Kind.NOT_WRAPPED, ProblemReason.COMMAND_NOT_WRAPPED, true),
                        diagnosed(state, Kind.DEVICES_NOT_WRAPPED, ProblemReason.DEVICE_CONTAINER_NOT_WRAPPED, true),
                        diagnosed(state, Kind.NO_READINESS_PROBE, ProblemReason.READINESS_NOT_APPLIED, true),
                        diagnosed(state, Kind.DEVICES_NOT_WATCHED, ProblemReason.DEVICE_CONTAINER_NOT_WATCHED, false),
                        diagnosed(state, Kind.WRAPPED_BY_GUESS, ProblemReason.CONTAINER_GUESSED, false),
                        diagnosed(state, Kind.LIVENESS_PROBE, ProblemReason.LIVENESS_PROBE, false),
                        diagnosed(state, Kind.COUNTED_RESTARTS, ProblemReason.RESTARTS_COUNTED, false)
                                .filter(_ -> restartsInPlace),
                        diagnosed(state, Kind.LOWER_QOS_CLASS, ProblemReason.LOWER_QOS_CLASS, false))
                .flatMap(Optional::stream);
    }

    /** Of several texts the least is taken, which does not depend on the pods' names. */
    private static Optional<Problem> diagnosed(GroupState state, Kind kind, String reason, boolean isError) {
        return state.selected().stream()
                .flatMap(pod -> pod.diagnoses().stream())
                .filter(diagnosis -> diagnosis.kind() == kind)
                .min(Comparator.comparing(PodDiagnosis::text))
                .map(found -> new Problem(
                        reason, isError, "", sentence(lead(kind) + found.cause()), sentence(found.remedy())));
    }

    private static String lead(Kind kind) {
        return switch (kind) {
            case NOT_WRAPPED -> "a pod has the label fusebox.dev/run, but ";
            case NO_READINESS_PROBE -> "a pod has the profile serving, but ";
            default -> "";
        };
    }

    private static String sentence(String text) {
        return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
    }

    private static Optional<Problem> steppedAside(GroupState state) {
        List<CommandFact> aside = state.selected().stream()
                .map(PodFact::command)
                .filter(CommandFact::aside)
                .toList();
        if (aside.stream().anyMatch(command -> command.rules().forbidsRetry())) {
            // The forecast says what this means. Deleting the pods, which both remedies advise, would end the workload.
            return Optional.empty();
        }
        if (!aside.isEmpty() && aside.stream().allMatch(CommandFact::asideUntilRestart)) {
            return Optional.of(
                    Problem.error(
                            ProblemReason.STEPPED_ASIDE,
                            "The job runs unprotected, because its commands have started while a pod lacked the operator or the other agents. Fusebox only watches them.",
                            "The job's next failure restores the protection, unless its pods fail one by one. To restore it now, delete all its pods at once."));
        }
        return Optional.of(
                        Problem.error(
                                ProblemReason.STEPPED_ASIDE,
                                "Commands with the label fusebox.dev/run have stepped aside, so Fusebox only watches them.",
                                "Remove the cause that their logs and the event SteppedAside name, and delete all these pods at once."))
                .filter(_ -> !aside.isEmpty());
    }

    private static Optional<Problem> ignoredOptions(Protection protection) {
        return Optional.of(protection.ignoredOptions())
                .filter(ignored -> !ignored.isEmpty())
                .map(ignored -> Problem.error(
                        ProblemReason.OPTION_IGNORED,
                        "In the annotation fusebox.dev/run-options, fusebox-run ignores " + ignored
                                + ". The command runs with the other options.",
                        "Correct the annotation in the pod template, and start the workload again."));
    }

    private static Problem ofWorkload(WorkloadGap gap) {
        return switch (gap.kind()) {
            case ENDS_AT_FIRST_REPLACEMENT -> Problem.error(ProblemReason.ENDS_AT_REPLACEMENT, gap.why(), "");
            case ENDS_AT_LATER_REPLACEMENT -> Problem.warning(ProblemReason.ENDS_AT_REPLACEMENT, gap.why(), "");
            case NO_RETRY, PINNED_TO_NODE, EVICTIONS_REFUSED ->
                Problem.error(ProblemReason.PODS_NOT_REPLACEABLE, gap.why(), "");
            case TOLERATES_TAINT -> Problem.warning(ProblemReason.PODS_NOT_REPLACEABLE, gap.why(), "");
            case READINESS_NOT_APPLIED -> Problem.error(ProblemReason.READINESS_NOT_APPLIED, gap.why(), "");
        };
    }

    private static Problem ofWeakness(Protection.Weakness weakness) {
        return switch (weakness) {
            case PARTLY_WRAPPED ->
                Problem.warning(
                        ProblemReason.PARTLY_WRAPPED,
                        "Only some commands run under fusebox-run. The others do not start again with them.",
                        "Wrap the command of each pod template with the label fusebox.dev/run.");
            case REPLACES_WITHOUT_WRAPPER ->
                Problem.error(
                        ProblemReason.PODS_NOT_REPLACEABLE,
                        "The group asks for lost pods to be replaced, which needs commands under fusebox-run, or a server whose LeaderWorkerSet recreates all pods.",
                        "Wrap the command of each pod template with the label fusebox.dev/run.");
            case REPLACES_WITHOUT_CONTROLLER ->
                Problem.error(
                        ProblemReason.PODS_NOT_REPLACEABLE,
                        "The group asks for lost pods to be replaced, but a pod has no controller that would create it again.",
                        "Run the pods as a Job or StatefulSet.");
            case NO_RESTART_RULE ->
                Problem.warning(
                        ProblemReason.NO_RESTART_RULE,
                        "The group asks for restarts in place, but a pod lacks the rule for them. Its wrapped command still restarts, and podAction Restart falls back to Evict.",
                        "Label the pod template fusebox.dev/restart-in-place=true, which needs Kubernetes 1.36, or choose another fate or podAction.");
        };
    }
}
