package dev.fusebox.operator.forecast.job;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.forecast.setup.Consequence;
import dev.fusebox.operator.forecast.setup.GroupSetUp;
import dev.fusebox.operator.forecast.setup.GroupSetUp.Spare;
import dev.fusebox.operator.forecast.setup.GroupSetUp.Wrapping;
import dev.fusebox.operator.forecast.setup.ObservedWork;
import dev.fusebox.operator.forecast.setup.Suggestions;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.operator.rules.Rehearsal.Scene;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.util.Optional;

/**
 * Predicts what each kind of fault would do to a job, if it were the only fault: when Fusebox would notice it, whether
 * the job would run again without a person, and which change would help. Users read the result in
 * {@code status.protection}. The forecasts for the other types of group build on it. Pure.
 *
 * <p>Whether a repair would be allowed is not decided here. The operator's real rules are asked about an imagined
 * fault, so that the forecast follows them. A recovery is promised only once the pods have reported what it needs;
 * until then the outcome is Unknown.
 *
 * <p>The spec's {@code fate} says what happens after a burn to the members that did not fail.
 *
 * @param rules answers whether the rules for repairs would allow an action
 * @param work the signs of progress that the agents have seen, on which the detection of hangs depends
 */
public record JobForecaster(GroupSpec spec, GroupSetUp setUp, Rehearsal rules, ObservedWork work) {
    public static final String NEVER = "never";
    public static final String CHECK_NOT_PASSED =
            "The application check counts only after a success, which not every pod has reported.";

    private static final String AT_ONCE = "at once";
    private static final String SOON = "within seconds";
    public static final String UNKNOWN = "unknown";

    private static final Consequence NO_AGENT =
            new Consequence(Outcome.UNNOTICED, "No pod has an agent, so Fusebox does nothing.", Suggestions.ADD_AGENT);
    private static final Consequence NO_BURN = new Consequence(
            Outcome.REPORT,
            "Only the status shows it. The members are not notified, and nothing restarts.",
            Suggestions.NOTIFY);
    private static final Consequence AWAITS_RESUME = new Consequence(
            Outcome.WAIT,
            "All programs stop. The job does not run again until a person resumes it.",
            Suggestions.REFORM);
    private static final Consequence ENDS_THE_JOB = new Consequence(
            Outcome.WAIT,
            "The pod is evicted, which ends the job. A person must start it again.",
            Suggestions.ALLOW_EVICTIONS);

    /** Returns the forecast for a job. */
    public Forecast of(Fault fault) {
        if (setUp.wrapping() == Wrapping.NO_AGENT) {
            return NO_AGENT.of(fault, NEVER);
        }
        if (setUp.restarts() == Restarts.NONE && spec.fate() != Fate.NONE) {
            return withoutRetry(fault);
        }
        return switch (fault) {
            case CRASH -> crash();
            case HANG -> new HangForecaster(this, spec, setUp, work).hang();
            case FROZEN_POD -> afterSilence(Scene.FROZEN_POD).of(fault, after(frozenMillis(spec.detection())));
            case LOST_NODE ->
                setUp.limits().withDelay(afterSilence(Scene.LOST_NODE)).of(fault, noticeOfLostNode());
            case BAD_NODE -> badNode();
            case DRAIN -> drain().unless(tiedToNode()).of(fault, AT_ONCE);
        };
    }

    /** Returns the forecast for commands that step aside, and whose pods Fusebox therefore never repairs. */
    private Forecast withoutRetry(Fault fault) {
        Consequence notified = new Consequence(
                Outcome.NOTIFY,
                "The workload allows no retry, so Fusebox only notifies. The controller decides what follows.",
                RunRules.HOW_TO_GET_RESTARTS);
        return switch (fault) {
            case CRASH -> notified.of(fault, SOON);
            case HANG -> new HangForecaster(this, spec, setUp, work).hang();
            case FROZEN_POD -> notified.of(fault, after(frozenMillis(spec.detection())));
            case LOST_NODE -> notified.of(fault, noticeOfLostNode());
            case BAD_NODE ->
                new Consequence(Outcome.UNNOTICED, "The job ends at its first failure.", RunRules.HOW_TO_GET_RESTARTS)
                        .of(fault, NEVER);
            case DRAIN -> notified.of(fault, AT_ONCE);
        };
    }

    private String noticeOfLostNode() {
        return setUp.nodes() == 1 ? "by Kubernetes" : after(verdictMillis(spec.detection()));
    }

    private Forecast crash() {
        if (setUp.devicesUnwatched()) {
            return new Consequence(
                            Outcome.REPORT,
                            "If the container with the devices crashes, Fusebox restarts nothing.",
                            Suggestions.NAME_CONTAINER)
                    .of(Fault.CRASH, SOON);
        }
        return setUp.limits().withFailures(afterFailure()).of(Fault.CRASH, setUp.isSupervised() ? AT_ONCE : SOON);
    }

    /**
     * Returns what follows a crash or a hang. Both count against the supervisors' {@code --restarts}, so with
     * {@code --restarts=0} the programs exit instead of starting again.
     */
    Consequence afterFailure() {
        if (setUp.restarts() == Restarts.AFTER_INTERRUPTIONS) {
            return new Consequence(
                    Outcome.NOTIFY,
                    "All programs exit, because the workload allows no retry.",
                    RunRules.HOW_TO_GET_RESTARTS);
        }
        return setUp.wrapping() == Wrapping.ALL && !setUp.reports().restarts()
                ? new Consequence(
                        Outcome.NOTIFY,
                        "All programs exit, and their controller decides whether the job runs again.",
                        "Remove --restarts=0, if the program can resume.")
                : burn();
    }

    /** Returns what follows a burn after which all pods still answer, so that no pod has to be replaced as lost. */
    public Consequence burn() {
        if (spec.fate() == Fate.NONE) {
            return NO_BURN;
        }
        if (setUp.isSupervised() && !spec.reformsAutomatically()) {
            return AWAITS_RESUME;
        }
        if (spec.fate() == Fate.RESTART_PODS && acts(againstPodAction(Scene.SURVIVOR))) {
            return replaced("The other pods are replaced, and the job runs again by itself.");
        }
        if (setUp.wrapping() == Wrapping.ALL || restartsContainers()) {
            return new Consequence(Outcome.RESTART, "All programs start again in their pods, by themselves.");
        }
        return new Consequence(
                Outcome.NOTIFY,
                setUp.wrapping() == Wrapping.SOME
                        ? "Only the wrapped programs start again, so the job may stay stuck."
                        : notifiedSentence() + "Fusebox does not restart the job.",
                Suggestions.wrap(spec, setUp));
    }

    /**
     * Returns whether the agents would restart the containers of their own pods, under the fate RestartContainers.
     * These are the conditions under which the operator allows them to.
     */
    private boolean restartsContainers() {
        PodFact pod = setUp.weakest();
        return spec.fate() == Fate.RESTART_CONTAINERS
                && spec.remediation().allowsLocalRestarts()
                && pod.restartsInPlace()
                && !pod.excluded()
                && !pod.owner().restartsItsOwnGroup();
    }

    private String notifiedSentence() {
        return spec.groupReadiness() ? "The pods leave their Service. " : "The other members are notified. ";
    }

    /** Returns what follows when a pod stops answering for good, because it is frozen or its node is lost. */
    private Consequence afterSilence(Scene scene) {
        boolean lostNode = scene == Scene.LOST_NODE;
        // When all pods are on the lost node, no member is left to notice the loss.
        if (lostNode && setUp.nodes() == 1) {
            return new Consequence(
                    setUp.isSupervised() ? Outcome.WAIT : Outcome.REPORT,
                    "All pods share that node. The job waits for a person, or for Kubernetes.",
                    Suggestions.SPREAD);
        }
        if (setUp.isSupervised() && spec.fate() != Fate.NONE && !spec.reformsAutomatically()) {
            return AWAITS_RESUME;
        }
        Optional<Reason> obstacle = rules.againstReplacing(scene).or(setUp.evictions()::obstacle);
        if (acts(obstacle) && new RecoveryQuestions(setUp.weakest()).keepsLostPod()) {
            return new Consequence(
                    Outcome.WAIT,
                    "An eviction would end the job, so the pod stays. The job fails unless it returns.",
                    Suggestions.ALLOW_EVICTIONS);
        }
        // A new pod can come in two ways: by remediation.replace, which needs wrapped commands and a burn, or by
        // podAction and nodeAction.
        if ((setUp.isSupervised() && spec.fate() != Fate.NONE && acts(obstacle)) || removesPod(scene)) {
            return replaced(
                            setUp.wrapping() == Wrapping.ALL
                                    ? "Fusebox replaces the pod, and the job runs again by itself."
                                    : "Fusebox replaces the pod. The other programs must take it in by themselves.")
                    .unless(tiedToNode().filter(_ -> lostNode));
        }
        if (spec.fate() == Fate.NONE) {
            return NO_BURN;
        }
        return unrepaired(lostNode, Suggestions.replace(spec, setUp, obstacle));
    }

    /**
     * Returns whether podAction or nodeAction would lead to a new pod. On a lost node, an evicted pod cannot finish
     * terminating. A new pod then comes only if another tool takes the node down, the pod is deleted by force, or its
     * owner is a Deployment, which does not wait.
     */
    private boolean removesPod(Scene scene) {
        boolean evicts = acts(againstPodAction(scene));
        if (scene != Scene.LOST_NODE) {
            return evicts;
        }
        boolean fences = spec.remediation().nodeAction() == RemediationPolicy.NodeAction.REMEDIATION_TEMPLATE
                && acts(rules.againstNodeAction(scene));
        return fences || (evicts && (ownerIs("Deployment") || acts(rules.againstForcedDeletion())));
    }

    /** Returns what follows when a pod has stopped answering, and Fusebox is not sure to get it replaced. */
    private Consequence unrepaired(boolean lostNode, String improve) {
        boolean hasSpare = lostNode ? setUp.spare() == Spare.NODE : setUp.spare() != Spare.NOTHING;
        if (hasSpare && burn().outcome() == Outcome.RESTART) {
            return new Consequence(
                    Outcome.RESTART, "The other programs start again by themselves, with fewer pods.", improve);
        }
        if (lostNode && ownerIs("Job") && acts(againstPodAction(Scene.LOST_NODE))) {
            return new Consequence(
                    Outcome.UNKNOWN,
                    "The pod is evicted. A Job with a podFailurePolicy then waits for a person.",
                    setUp.isSupervised() ? improve : "Set remediation.forceDelete.");
        }
        if (!setUp.isSupervised()) {
            return new Consequence(
                    Outcome.NOTIFY, notifiedSentence() + "Fusebox neither replaces nor restarts a pod.", improve);
        }
        return new Consequence(
                Outcome.WAIT, "All programs stop. " + (lostNode ? waitForNode() : waitForPod()), improve);
    }

    private String waitForNode() {
        if (ownerIs("Deployment")) {
            return "The job waits about 6 minutes, until Kubernetes evicts the pod.";
        }
        return ownerIs("Job")
                ? "The job waits for a person, or at best 6 minutes for Kubernetes."
                : "The job does not run again until a person removes the node.";
    }

    /**
     * Says how long a job waits for a frozen pod. When the label {@code fusebox.dev/run} has wrapped the commands, they
     * exit after a time without a restart, so that the workload's controller acts. That removes the frozen pod only if
     * the controller recreates all pods.
     */
    private String waitForPod() {
        if (setUp.weakest().command().rules().newPod().hasSpareRestart()) {
            return "After 2 minutes they fail, and the controller recreates all pods.";
        }
        return setUp.weakest().command().wrapped().isPresent()
                ? "Unless the pod wakes or is deleted, they fail after 10 minutes."
                : "The job waits until the pod wakes, or a person deletes it.";
    }

    /**
     * Forecasts a node that looks healthy, but on which the pod keeps failing. Fusebox can find it in two ways: by the
     * repeated failures, under {@code remediation.replace}, or by one of the spec's {@code nodeConditions}.
     */
    private Forecast badNode() {
        Optional<Reason> obstacle = rules.againstMoving();
        // The failures on a node can only repeat if the programs start again in the same pods after each.
        boolean burns = burn().outcome() == Outcome.RESTART && crash().outcome() == Outcome.RESTART;
        if (setUp.isSupervised() && burns && acts(obstacle)) {
            RecoveryQuestions recovery = new RecoveryQuestions(setUp.weakest());
            Consequence stays = new Consequence(
                    Outcome.WAIT,
                    "The pod cannot move, and the job goes back to its controller.",
                    setUp.evictions()
                            .refusal()
                            .map(_ -> Suggestions.RELAX_BUDGET)
                            .orElse(recovery.keepsLostPod() ? Suggestions.ALLOW_EVICTIONS : Suggestions.SELECT_POOL));
            return (recovery.leavesBadNode(setUp.evictions()) ? moved() : stays)
                    .of(Fault.BAD_NODE, "at the second failure");
        }
        if (!spec.remediation().nodeConditions().isEmpty() && acts(againstPodAction(Scene.BAD_NODE))) {
            return (acts(rules.againstNodeAction(Scene.BAD_NODE))
                            ? moved()
                            : replaced("The failed pod is replaced, but the new one can land on the same node."))
                    .of(Fault.BAD_NODE, "by nodeConditions");
        }
        return new Consequence(
                        Outcome.UNNOTICED,
                        "The pod stays on that node, and keeps failing there.",
                        (acts(obstacle) && setUp.isSupervised()) || spec.isReplica()
                                ? crash().improve()
                                : Suggestions.replace(spec, setUp, obstacle))
                .of(Fault.BAD_NODE, NEVER);
    }

    /** Returns what follows when Fusebox closes a bad node to new pods, and evicts the pod. */
    private Consequence moved() {
        if (setUp.has(WorkloadGap.Kind.TOLERATES_TAINT)) {
            return new Consequence(
                    Outcome.UNKNOWN,
                    "The pod is replaced, but the new one can land on the same node.",
                    "Do not tolerate the taint fusebox.dev/unreachable.");
        }
        return endsAtEviction()
                ? ENDS_THE_JOB
                : new Consequence(
                                Outcome.MOVE, "The node is closed to new pods, and the pod moves to another by itself.")
                        .unless(tiedToNode()
                                .map(tied ->
                                        setUp.placement() == Placement.OWN_VOLUME && tied.outcome() == Outcome.UNKNOWN
                                                ? Consequence.unknown(
                                                        "If its volume cannot leave the node, the pod stays, and keeps failing there.",
                                                        "")
                                                : tied))
                        .unless(setUp.evictions().uncertainty());
    }

    /**
     * When the pod's template or volume may tie its replacement to the same node, returns what follows instead of a new
     * pod on another node.
     */
    public Optional<Consequence> tiedToNode() {
        return switch (setUp.has(WorkloadGap.Kind.PINNED_TO_NODE) ? Placement.PINNED : setUp.placement()) {
            case FREE -> Optional.empty();
            case OWN_VOLUME ->
                Optional.of(Consequence.unknown(
                        "The new pod needs the same volume. If that cannot leave the node, the job waits.", ""));
            case PINNED ->
                Optional.of(new Consequence(
                        Outcome.WAIT,
                        "The new pod needs the same node, so the job waits for it.",
                        Suggestions.SELECT_POOL));
        };
    }

    /** Returns what follows a planned eviction, as in a node's drain, and whether the programs can save first. */
    private Consequence drain() {
        if (spec.fate() == Fate.NONE) {
            return NO_BURN;
        }
        if (!setUp.weakest().owner().present()) {
            return new Consequence(
                    setUp.isSupervised() ? Outcome.WAIT : Outcome.NOTIFY,
                    "No controller replaces the pod. A person must create it again.",
                    Suggestions.ADD_CONTROLLER);
        }
        if (setUp.wrapping() != Wrapping.ALL) {
            return new Consequence(
                    Outcome.NOTIFY,
                    notifiedSentence() + "The rest is up to the pod's controller.",
                    Suggestions.wrap(spec, setUp));
        }
        if (!spec.reformsAutomatically() || endsAtEviction()) {
            return spec.reformsAutomatically() ? ENDS_THE_JOB : AWAITS_RESUME;
        }
        long askedMillis = setUp.reports().saveMillis();
        // The option --save-within works only under the fate Notify, and the pod's grace period limits its time.
        if (askedMillis > 0 && spec.fate() == Fate.NOTIFY) {
            long millis = Math.min(askedMillis, 1_000 * setUp.graceSeconds());
            return new Consequence(
                    Outcome.REPLACE,
                    "All programs can save for " + millis / 1_000
                            + " s, and start again by themselves with the new pod.",
                    millis < askedMillis ? "Raise terminationGracePeriodSeconds above --save-within." : "");
        }
        if (!setUp.reports().complete()) {
            return new Consequence(
                    Outcome.REPLACE, "All programs start again with the new pod. Whether they save first is unknown.");
        }
        return new Consequence(
                Outcome.REPLACE,
                "The controller replaces the pod, and all programs start again by themselves.",
                // A save is suggested only for a job that has not asked for one, and has no option that fusebox-run
                // ignores, which could be a mistyped --save-within.
                spec.groupReadiness()
                                || askedMillis > 0
                                || !setUp.reports().ignored().isEmpty()
                        ? ""
                        : "To save first, add --save-within to the annotation fusebox.dev/run-options.");
    }

    /** Promises a new pod, unless the eviction would end the workload, or a PodDisruptionBudget may refuse it. */
    public Consequence replaced(String follows) {
        return endsAtEviction()
                ? ENDS_THE_JOB
                : new Consequence(Outcome.REPLACE, follows)
                        .unless(setUp.evictions().uncertainty());
    }

    /** Returns whether one evicted pod would make the workload fail for good, as by a Job's limit on failures. */
    private boolean endsAtEviction() {
        return setUp.has(WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT)
                || new RecoveryQuestions(setUp.weakest()).keepsLostPod();
    }

    /**
     * Returns what blocks podAction, or the eviction of a pod that did not fail. With podAction Delete,
     * PodDisruptionBudgets are ignored, because Kubernetes applies them only to evictions.
     */
    private Optional<Reason> againstPodAction(Scene scene) {
        boolean evicts =
                scene == Scene.SURVIVOR || spec.remediation().podAction() != RemediationPolicy.PodAction.DELETE;
        return rules.againstPodAction(scene)
                .or(() -> setUp.evictions().obstacle().filter(_ -> evicts));
    }

    /**
     * Returns whether an action would really be carried out. The mode is checked here, because the rules also allow an
     * action under DryRun, where it is only reported.
     */
    public boolean acts(Optional<Reason> obstacle) {
        return spec.remediation().mode() == Mode.ENFORCE && obstacle.isEmpty();
    }

    private boolean ownerIs(String kind) {
        return setUp.weakest().owner().kind().equals(kind);
    }

    /** Returns for how long a pod can be frozen before its peers declare it failed. */
    private static long frozenMillis(Detection detection) {
        return Math.max(verdictMillis(detection), detection.getUnresponsiveTimeoutMilliseconds());
    }

    /**
     * Returns the time from a pod's last heartbeat until its peers declare it failed. A failure detector without a
     * fixed timeout is taken to need two heartbeat intervals.
     */
    private static long verdictMillis(Detection detection) {
        boolean fixed = detection.getDetector() == Detection.Detector.PING
                || detection.getDetector() == Detection.Detector.HEARTBEAT_DEADLINE;
        return detection.getSuspicionTimeoutMilliseconds()
                + (fixed ? detection.getTimeoutMilliseconds() : 2L * detection.getHeartbeatIntervalMilliseconds());
    }

    public static String after(long millis) {
        return millis < 1_000 ? "within 1 s" : "after " + (millis + 500) / 1_000 + " s";
    }
}
