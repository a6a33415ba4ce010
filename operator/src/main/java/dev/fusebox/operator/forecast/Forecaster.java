package dev.fusebox.operator.forecast;

import dev.fusebox.api.v1alpha1.HangSpec;
import dev.fusebox.operator.forecast.SetUp.Spare;
import dev.fusebox.operator.forecast.SetUp.Wrapping;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Rehearsal;
import dev.fusebox.operator.rules.Rehearsal.Scene;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what each fault would do to a job, if it were the only one. Whether the operator would repair is answered by
 * its real {@linkplain Rehearsal rules}. A promise needs an observation, and is unknown without it. Pure.
 */
record Forecaster(GroupSpec spec, SetUp setUp, Rehearsal rules, SeenWork work) {
    static final String NEVER = "never";
    static final String CHECK_NOT_PASSED =
            "The application check counts only after a success, which not every pod has reported.";

    private static final String AT_ONCE = "at once";
    private static final String SOON = "within seconds";
    private static final String UNKNOWN = "unknown";

    private static final Consequence NO_AGENT =
            new Consequence(Outcome.UNNOTICED, "No pod has an agent, so Fusebox does nothing.", Advice.ADD_AGENT);
    private static final Consequence NO_BURN = new Consequence(
            Outcome.REPORT, "Only the status shows it. The members are not told, and nothing restarts.", Advice.NOTIFY);
    private static final Consequence AWAITS_RESUME = new Consequence(
            Outcome.WAIT, "All programs stop. The job does not run again until a person resumes it.", Advice.REFORM);
    private static final Consequence ENDS_THE_JOB = new Consequence(
            Outcome.WAIT,
            "The pod is evicted, which ends the job. A person must start it again.",
            Advice.ALLOW_EVICTIONS);

    /** Returns one forecast for each fault, in their order. */
    List<Forecast> all() {
        ServiceForecaster service = new ServiceForecaster(this, spec, setUp, repairs());
        return Stream.of(Fault.values())
                .map(fault -> setUp.isClusteredService(spec) ? service.of(fault) : of(fault))
                .map(this::onceStarted)
                .toList();
    }

    /** Returns the blocked repairs that a service asks for. A group that cannot form has another problem first. */
    List<BlockedRepair> blockedRepairs() {
        boolean forms = setUp.wrapping() != Wrapping.NO_AGENT && setUp.pods() >= spec.minMembers();
        return setUp.isClusteredService(spec) && forms ? repairs().blocked() : List.of();
    }

    private Repairs repairs() {
        return new Repairs(spec, setUp, rules);
    }

    private Forecast onceStarted(Forecast forecast) {
        return forecast.outcome().recovers() && !setUp.reported().started()
                ? Consequence.unknown("No pod has reported yet. Check again when the job runs.", "")
                        .of(forecast.fault(), UNKNOWN)
                : forecast;
    }

    /** Returns the forecast for a job. */
    Forecast of(Fault fault) {
        if (setUp.wrapping() == Wrapping.NO_AGENT) {
            return NO_AGENT.of(fault, NEVER);
        }
        return switch (fault) {
            case CRASH -> crash();
            case HANG -> hang();
            case FROZEN_POD -> silence(Scene.FROZEN_POD).of(fault, after(frozenMillis(spec.detection())));
            case LOST_NODE ->
                silence(Scene.LOST_NODE)
                        .of(fault, setUp.nodes() == 1 ? "by Kubernetes" : after(verdictMillis(spec.detection())));
            case BAD_NODE -> badNode();
            case DRAIN -> drain().unless(tiedToNode()).of(fault, AT_ONCE);
        };
    }

    private Forecast crash() {
        if (setUp.devicesUnwatched()) {
            return new Consequence(
                            Outcome.REPORT,
                            "If the container with the devices crashes, Fusebox restarts nothing.",
                            Advice.NAME_CONTAINER)
                    .of(Fault.CRASH, SOON);
        }
        return afterFailure().of(Fault.CRASH, setUp.isSupervised() ? AT_ONCE : SOON);
    }

    /** Returns what follows a crash or a hang, which both count against {@code --restarts}. */
    private Consequence afterFailure() {
        return setUp.wrapping() == Wrapping.ALL && !setUp.reported().restarts()
                ? new Consequence(
                        Outcome.NOTIFY,
                        "All programs exit, and their controller decides whether the job runs again.",
                        "Remove --restarts=0, if the program can resume.")
                : burn();
    }

    /** Returns what follows a burn after which all pods still answer. */
    Consequence burn() {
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
                        : told() + "Fusebox does not restart the job.",
                Advice.wrap(spec, setUp));
    }

    /** The agents restart their own pods, under the conditions that the roster gives them. */
    private boolean restartsContainers() {
        PodFact pod = setUp.weakest();
        return spec.fate() == Fate.RESTART_CONTAINERS
                && spec.remediation().allowsLocalRestarts()
                && pod.restartsInPlace()
                && !pod.excluded()
                && !pod.owner().restartsItsOwnGroup();
    }

    private String told() {
        return spec.groupReadiness() ? "The pods leave their Service. " : "The other members are told. ";
    }

    private Forecast hang() {
        Detection limits = spec.withHangSettings(spec.detection());
        Map<Boolean, List<HangLimit>> bySeen = hangLimits(limits).collect(Collectors.partitioningBy(HangLimit::seen));
        return bySeen.getOrDefault(true, List.of()).stream()
                .map(HangLimit::millis)
                .min(Comparator.naturalOrder())
                .map(millis -> afterFailure().of(Fault.HANG, after(millis)))
                .or(() -> bySeen.getOrDefault(false, List.of()).stream()
                        .findFirst()
                        .map(limit -> Consequence.unknown(limit.needs(), "").of(Fault.HANG, UNKNOWN)))
                .orElseGet(() -> new Consequence(
                                Outcome.REPORT,
                                work.ranks()
                                        ? "A hung PyTorch rank is named, but nothing restarts. The job stays stuck."
                                        : "It is reported if traffic or steps show it. Nothing restarts the job.",
                                againstHangs())
                        .of(Fault.HANG, after(1_000L * reportSeconds(limits))));
    }

    /** A setting that ends a hang, once what it {@code needs} has been {@code seen}. */
    private record HangLimit(long millis, boolean seen, String needs) {}

    private Stream<HangLimit> hangLimits(Detection limits) {
        Stream<HangLimit> ofRanks = Stream.of(
                        setUp.oldAgents() ? 0 : limits.getHangBurnWhenLifelessAfterSeconds(),
                        limits.getHangBurnWhenAllWaitAfterSeconds())
                .filter(seconds -> work.ranks() || awaitsRanks())
                .map(seconds -> new HangLimit(
                        1_000L * seconds,
                        work.ranks(),
                        "A restart needs the probes of all PyTorch ranks, which have not reported yet."));
        HangLimit fixed = new HangLimit(
                1_000L * limits.getHangBurnAfterSeconds(),
                work.progress(),
                "The limit counts only once probes, steps or traffic have shown progress.");
        Stream<HangLimit> ofCheck = spec.application().stream()
                .map(check -> new HangLimit(
                        (long) check.getPeriodMilliseconds() * check.getFailureThreshold(),
                        setUp.reported().checksPassed(),
                        CHECK_NOT_PASSED));
        return Stream.of(ofRanks, Stream.of(fixed), ofCheck)
                .flatMap(each -> each)
                .filter(limit -> limit.millis() > 0);
    }

    /** Returns whether probes may still report. */
    private boolean awaitsRanks() {
        return setUp.isSupervised()
                && !work.blind()
                && (setUp.reported().watchesRanks() || !setUp.reported().complete());
    }

    private static int reportSeconds(Detection limits) {
        return limits.getHangReportAfterSeconds() > 0
                ? limits.getHangReportAfterSeconds()
                : new HangSpec().reportAfterSeconds;
    }

    private String againstHangs() {
        if (!spec.withHangSettings(spec.detection()).equals(spec.detection())) {
            return Advice.RESUME;
        }
        if (setUp.isServer() && spec.groupReadiness()) {
            return setUp.isSupervised() ? Advice.UNWRAP_SERVER : Advice.PROBE_SERVER;
        }
        if (!setUp.isSupervised()) {
            return Advice.wrap(spec, setUp);
        }
        if (!work.ranks() && !awaitsRanks()) {
            return work.blind()
                    ? "Not all ranks can be watched. The problem HangsNotRestarted says why."
                    : "Use fusebox.dev/run: torchrun, or set detection.hang.burnAfterSeconds.";
        }
        return setUp.oldAgents()
                ? "Replace the pods, so that they get the current agent."
                : Advice.unattended(spec, setUp, "Set detection.hang.burnWhenLifelessAfterSeconds.");
    }

    /** Returns what follows when a pod stops answering for good. */
    private Consequence silence(Scene scene) {
        boolean lostNode = scene == Scene.LOST_NODE;
        if (lostNode && setUp.nodes() == 1) {
            return new Consequence(
                    setUp.isSupervised() ? Outcome.WAIT : Outcome.REPORT,
                    "All pods share that node. The job waits for a person, or for Kubernetes.",
                    Advice.SPREAD);
        }
        if (setUp.isSupervised() && spec.fate() != Fate.NONE && !spec.reformsAutomatically()) {
            return AWAITS_RESUME;
        }
        Optional<Reason> obstacle = rules.againstReplacing(scene).or(setUp.evictions()::obstacle);
        if (acts(obstacle) && new LadderQuestions(setUp.weakest()).keepsLostPod()) {
            return new Consequence(
                    Outcome.WAIT,
                    "An eviction would end the job, so the pod stays. The job fails unless it returns.",
                    Advice.ALLOW_EVICTIONS);
        }
        if ((setUp.isSupervised() && spec.fate() != Fate.NONE && acts(obstacle)) || removesPod(scene)) {
            return replaced(
                            setUp.wrapping() == Wrapping.ALL
                                    ? "Fusebox replaces the pod, and the job runs again by itself."
                                    : "Fusebox replaces the pod. The other programs must take it in by themselves.")
                    .unless(tiedToNode().filter(any -> lostNode));
        }
        if (spec.fate() == Fate.NONE) {
            return NO_BURN;
        }
        return unrepaired(lostNode, Advice.replace(spec, setUp, obstacle));
    }

    /** Returns whether podAction or nodeAction lead to a new pod. On a lost node, an eviction alone ends no pod. */
    private boolean removesPod(Scene scene) {
        boolean evicts = acts(againstPodAction(scene));
        if (scene != Scene.LOST_NODE) {
            return evicts;
        }
        boolean fences = spec.remediation().nodeAction() == RemediationPolicy.NodeAction.REMEDIATION_TEMPLATE
                && acts(rules.againstNodeAction(scene));
        return fences || (evicts && (ownerIs("Deployment") || acts(rules.againstForcedDeletion())));
    }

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
                    "Set remediation.forceDelete.");
        }
        if (!setUp.isSupervised()) {
            return new Consequence(Outcome.NOTIFY, told() + "Fusebox neither replaces nor restarts a pod.", improve);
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

    /** Commands that a label has wrapped exit when no epoch comes, which ends no frozen pod. */
    private String waitForPod() {
        if (setUp.weakest().command().rules().newPod().hasSpareRestart()) {
            return "After 2 minutes they fail, and the controller recreates all pods.";
        }
        return setUp.weakest().command().wrapped().isPresent()
                ? "Unless the pod wakes or is deleted, they fail after 10 minutes."
                : "The job waits until the pod wakes, or a person deletes it.";
    }

    private Forecast badNode() {
        Optional<Reason> obstacle = rules.againstMoving();
        boolean burns = burn().outcome() == Outcome.RESTART && crash().outcome() == Outcome.RESTART;
        if (setUp.isSupervised() && burns && acts(obstacle)) {
            LadderQuestions ladder = new LadderQuestions(setUp.weakest());
            Consequence stays = new Consequence(
                    Outcome.WAIT,
                    "The pod cannot move, and the job goes back to its controller.",
                    setUp.evictions()
                            .refusal()
                            .map(any -> Advice.RELAX_BUDGET)
                            .orElse(ladder.keepsLostPod() ? Advice.ALLOW_EVICTIONS : Advice.SELECT_POOL));
            return (ladder.leavesBadNode(setUp.evictions()) ? moved() : stays)
                    .unless(Optional.of(Consequence.unknown(
                                    "The workload survives only one eviction, and the new pod can land on the same node.",
                                    Advice.ALLOW_EVICTIONS))
                            .filter(any -> ladder.hasOneEvictionLeft()))
                    .of(Fault.BAD_NODE, "at the third failure");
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
                        acts(obstacle) && setUp.isSupervised()
                                ? crash().improve()
                                : Advice.replace(spec, setUp, obstacle))
                .of(Fault.BAD_NODE, NEVER);
    }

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
                        .unless(tiedToNode())
                        .unless(setUp.evictions().doubt());
    }

    /** Returns what follows instead of a new pod on another node, if something may hold the pod on its own. */
    private Optional<Consequence> tiedToNode() {
        return switch (setUp.has(WorkloadGap.Kind.PINNED_TO_NODE) ? Placement.PINNED : setUp.placement()) {
            case FREE -> Optional.empty();
            case OWN_VOLUME ->
                Optional.of(Consequence.unknown(
                        "The new pod needs the same volume. If that cannot leave the node, the job waits.", ""));
            case PINNED ->
                Optional.of(new Consequence(
                        Outcome.WAIT, "The new pod needs the same node, so the job waits for it.", Advice.SELECT_POOL));
        };
    }

    private Consequence drain() {
        if (spec.fate() == Fate.NONE) {
            return NO_BURN;
        }
        if (!setUp.weakest().owner().present()) {
            return new Consequence(
                    setUp.isSupervised() ? Outcome.WAIT : Outcome.NOTIFY,
                    "No controller replaces the pod. A person must create it again.",
                    Advice.ADD_CONTROLLER);
        }
        if (setUp.wrapping() != Wrapping.ALL) {
            return new Consequence(
                    Outcome.NOTIFY, told() + "The rest is up to the pod's controller.", Advice.wrap(spec, setUp));
        }
        if (!spec.reformsAutomatically() || endsAtEviction()) {
            return spec.reformsAutomatically() ? ENDS_THE_JOB : AWAITS_RESUME;
        }
        long askedMillis = setUp.reported().saveMillis();
        if (askedMillis > 0 && spec.fate() == Fate.NOTIFY) {
            long millis = Math.min(askedMillis, 1_000 * setUp.graceSeconds());
            return new Consequence(
                    Outcome.REPLACE,
                    "All programs can save for " + millis / 1_000
                            + " s, and start again by themselves with the new pod.",
                    millis < askedMillis ? "Raise terminationGracePeriodSeconds above --save-within." : "");
        }
        if (!setUp.reported().complete()) {
            return new Consequence(
                    Outcome.REPLACE, "All programs start again with the new pod. Whether they save first is unknown.");
        }
        return new Consequence(
                Outcome.REPLACE,
                "The controller replaces the pod, and all programs start again by themselves.",
                setUp.isServer()
                                || askedMillis > 0
                                || !setUp.reported().ignored().isEmpty()
                        ? ""
                        : "To save first, add --save-within to the annotation fusebox.dev/run-options.");
    }

    private Consequence replaced(String follows) {
        return endsAtEviction()
                ? ENDS_THE_JOB
                : new Consequence(Outcome.REPLACE, follows)
                        .unless(setUp.evictions().doubt());
    }

    private boolean endsAtEviction() {
        return setUp.has(WorkloadGap.Kind.ENDS_AT_FIRST_REPLACEMENT)
                || new LadderQuestions(setUp.weakest()).keepsLostPod();
    }

    /** A deletion passes every disruption budget. */
    private Optional<Reason> againstPodAction(Scene scene) {
        boolean evicts =
                scene == Scene.SURVIVOR || spec.remediation().podAction() != RemediationPolicy.PodAction.DELETE;
        return rules.againstPodAction(scene)
                .or(() -> setUp.evictions().obstacle().filter(any -> evicts));
    }

    /** The rules also allow a dry run, which the worker only reports. */
    private boolean acts(Optional<Reason> obstacle) {
        return spec.remediation().mode() == Mode.ENFORCE && obstacle.isEmpty();
    }

    private boolean ownerIs(String kind) {
        return setUp.weakest().owner().kind().equals(kind);
    }

    /** Returns for how long a pod can be frozen before the verdict. */
    static long frozenMillis(Detection detection) {
        return Math.max(verdictMillis(detection), detection.getUnresponsiveTimeoutMilliseconds());
    }

    /** Returns the time from a pod's last heartbeat to the verdict. An adaptive detector takes about two intervals. */
    private static long verdictMillis(Detection detection) {
        boolean fixed = detection.getDetector() == Detection.Detector.PING
                || detection.getDetector() == Detection.Detector.HEARTBEAT_DEADLINE;
        return detection.getSuspicionTimeoutMilliseconds()
                + (fixed ? detection.getTimeoutMilliseconds() : 2L * detection.getHeartbeatIntervalMilliseconds());
    }

    private static String after(long millis) {
        return millis < 1_000 ? "within 1 s" : "after " + (millis + 500) / 1_000 + " s";
    }
}
