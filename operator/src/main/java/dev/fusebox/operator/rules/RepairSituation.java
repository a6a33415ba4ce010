package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** An action that podAction, nodeAction or the fate calls for. It needs evidence, and a calm group. */
public record RepairSituation(
        boolean onNode,
        long epoch,
        Evidence evidence,
        Limits limits,
        GroupSpec spec,
        Optional<RepairHistory> history,
        PodFact pod,
        Optional<NodeFact> node,
        Instant now,
        Members members)
        implements Situation {
    /** With these obstacles, the member or its node needs no repair now. */
    private static final Set<Reason> NEEDLESS = Set.of(
            Reason.MEMBER_STARTING,
            Reason.RECOVERED_SINCE,
            Reason.ANSWERED_SINCE,
            Reason.ALREADY_CORDONED,
            Reason.POD_ENDING);

    /** Creates the situation in a group whose members have all started. */
    public RepairSituation(
            boolean onNode,
            long epoch,
            Evidence evidence,
            Limits limits,
            GroupSpec spec,
            Optional<RepairHistory> history,
            PodFact pod,
            Optional<NodeFact> node,
            Instant now) {
        this(onNode, epoch, evidence, limits, spec, history, pod, node, now, Members.STARTED);
    }

    @Override
    public List<Reason> obstacles() {
        if (failedRestart().isPresent()) {
            // The pod is down through Fusebox's own restart, so its eviction needs no evidence, and costs the group
            // nothing.
            return Stream.concat(PermissionRule.against(this).stream(), TimingRule.against(this).stream())
                    .toList();
        }
        // Silent nodes cast no doubt on a pod's own report, and a restart in place needs no other node.
        boolean local = evidence.selfReport() == SelfReport.FAILED && action().kind() == Action.Kind.RESTART;
        return Stream.of(
                        PermissionRule.against(this),
                        StartRule.against(this),
                        limits.against(policy(), !StartRule.outlastsStorm(this), !local),
                        EvidenceRule.against(this),
                        TimingRule.against(this),
                        TimingRule.waits(this),
                        StartRule.waits(this))
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public boolean isWanted() {
        boolean failed = onNode ? evidence.lease().isStale() || hasNodeFault() : !isFate();
        // A crash loop is starting most of the time, and an answer to probes does not end it.
        Set<Reason> needless = members.own().crashLoop() && !onNode ? Set.of() : NEEDLESS;
        return failed && Situation.super.isWanted() && Collections.disjoint(obstacles(), needless);
    }

    @Override
    public Limits.Cluster cluster() {
        return limits.cluster();
    }

    @Override
    public Situation reread(
            GroupSpec newSpec,
            Optional<RepairHistory> newHistory,
            PodFact newPod,
            Optional<NodeFact> newNode,
            Instant at) {
        return new RepairSituation(onNode, epoch, evidence, limits, newSpec, newHistory, newPod, newNode, at, members);
    }

    @Override
    public Action action() {
        if (onNode) {
            return new Action(
                    Action.Kind.onNodes(spec),
                    pod.node(),
                    node.map(NodeFact::uid).orElse(""),
                    pod.node());
        }
        if (isForced()) {
            return new Action(Action.Kind.FORCE_DELETE, pod.name(), pod.uid(), pod.node());
        }
        // The mark has rules of its own, in MarkSituation.
        Action.Kind kind = policy().podAction() == RemediationPolicy.PodAction.MARK_UNREADY
                ? Action.Kind.NONE
                : Action.Kind.valueOf(policy().podAction().name());
        // The agent only ends the containers. A silent kubelet would not start them again.
        boolean inPlace = pod.restartsInPlace()
                && failedRestart().isEmpty()
                && evidence.detachedSeconds().isEmpty()
                && !evidence.lease().isStale()
                && !hasNodeFault()
                && !pod.containers().unhealthyDevice();
        boolean evicts = isFate() || (kind == Action.Kind.RESTART && !inPlace);
        return new Action(evicts ? Action.Kind.EVICT : kind, pod.name(), pod.uid(), pod.node());
    }

    /** Returns the restart in place that has not brought the pod back. */
    private Optional<RepairHistory.Entry> failedRestart() {
        // A crash loop may be older than the restart, so it counts only when a container has ended again.
        boolean crashes = members.own().crashLoop() && pod.containers().start().stage() == Stage.DOWN;
        boolean isDown = pod.containers().isStranded() || crashes;
        return history.filter(_ -> !onNode
                        && isDown
                        && pod.containers().start().rerun().unreadySinceRestart()
                        && !evidence.lease().isStale())
                .flatMap(stored -> stored.restartOf(pod.uid()));
    }

    /** Returns whether the action is a restart in place that runs init containers again, which only an eviction can undo. */
    public boolean mayStrand() {
        return action().kind() == Action.Kind.RESTART
                && pod.containers().start().rerun().runsInit();
    }

    /** Returns whether the action removes a pod that reports nothing from a node that shows no fault. */
    boolean removesSilentPod() {
        return !onNode
                && evidence.selfReport() == SelfReport.NOTHING
                && !evidence.lease().isStale()
                && !hasNodeFault()
                && failedRestart().isEmpty()
                && Set.of(Action.Kind.EVICT, Action.Kind.DELETE).contains(action().kind());
    }

    @Override
    public String id() {
        if (isNodeSilent()) {
            return deadNodeId(spec, pod.node());
        }
        Optional<RepairHistory.Entry> restart = failedRestart();
        if (restart.isPresent()) {
            return restart.get().id();
        }
        if (removesSilentPod()) {
            return silentPodId(spec, pod.node());
        }
        Optional<String> closedBy = holdingRepair().filter(_ -> !onNode && !isFate() && hasNodeFault());
        if (closedBy.isPresent()) {
            return closedBy.get();
        }
        String subject = isFate()
                ? "fate"
                : action() + "/" + (onNode ? 0 : pod.containers().restartsOfAll());
        return hash(spec.uid() + "/" + epoch + "/" + subject);
    }

    /**
     * While a silent node has the mark of this repair, or a restart has not brought its pod back, the failure lasts,
     * however long ago it was counted. The silent pods of a live node share an id, but each one counts.
     */
    @Override
    public boolean isCounted(RepairHistory stored) {
        if (removesSilentPod()) {
            return stored.has(entry());
        }
        return stored.hasCounted(id(), now)
                || failedRestart().isPresent()
                || (isNodeSilent() && holdingRepair().equals(Optional.of(id())));
    }

    /**
     * A later step is recorded only if it evicts a pod after its restart, or from a node that Fusebox holds. The next
     * leader would otherwise take that eviction for a drain.
     */
    @Override
    public Optional<RepairHistory.Entry> missingEntry(RepairHistory stored) {
        if (!isCounted(stored)) {
            return Optional.of(entry());
        }
        Action step = action();
        boolean held = node.filter(known -> !known.marker().isEmpty()).isPresent();
        return Optional.of(RepairHistory.Entry.ofLaterStep(id(), step, now))
                .filter(entry -> (held || failedRestart().isPresent())
                        && step.kind() == Action.Kind.EVICT
                        && !stored.has(entry));
    }

    private RepairHistory.Entry entry() {
        return new RepairHistory.Entry(id(), action().name(), action().uid(), now);
    }

    /** Returns the id of the repair for which this group holds the node. */
    private Optional<String> holdingRepair() {
        return node.flatMap(known -> NodeMark.parse(known.marker()))
                .filter(mark -> mark.group().equals(spec.key()))
                .map(NodeMark::id);
    }

    /** Returns the id that a group's actions on a silent node and its pods share, so that they are one repair. */
    public static String deadNodeId(GroupSpec spec, String node) {
        return hash(spec.uid() + "/dead/" + node);
    }

    /** Returns the id under which a group removes silent pods from a live node, so that its history shows the place. */
    static String silentPodId(GroupSpec spec, String node) {
        return hash(spec.uid() + "/silent/" + node);
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    @Override
    public String why() {
        if (failedRestart().isPresent()) {
            return "a restart in place has not brought " + pod.name() + " back";
        }
        String failure = switch (evidence.selfReport()) {
            case BURNT -> "the fuse burnt, and the fate is RestartPods";
            case FAILED -> "the agent of " + pod.name() + " reports that its application has failed";
            case NOTHING, RECOVERED ->
                restsOnEarlierProbes()
                        ? pod.name() + " has been silent since other nodes confirmed its failure"
                        : evidence.probes().failing() + " of "
                                + evidence.probes().asked() + " other nodes cannot reach " + pod.name();
        };
        return failure
                + (hasNodeFault() ? ", and its node has one of the nodeConditions" : "")
                + (pod.containers().unhealthyDevice() ? ", and one of its devices is unhealthy" : "")
                + (evidence.lease().isStale() ? ", and its node does not renew its Lease" : "");
    }

    @Override
    public boolean isForced() {
        return pod.ending() && clearsDeadNode() && policy().forceDelete() && !pod.finished();
    }

    /** Returns whether the action on the pod has to meet the stricter rules for a dead node. */
    boolean clearsDeadNode() {
        return !onNode
                && isNodeSilent()
                && (policy().forceDelete() || pod.owner().restartsItsOwnGroup());
    }

    /** Returns whether the kubelet does not renew its Lease, and the pod's agent reports nothing about itself. */
    boolean isNodeSilent() {
        return evidence.lease().isStale() && evidence.selfReport() == SelfReport.NOTHING;
    }

    /** Returns whether the kubelet has stopped reporting, so that it cannot confirm the end of a pod. */
    boolean isKubeletSilent() {
        return evidence.lease().isStale() || nodeReady() == ConditionStatus.UNKNOWN;
    }

    /** Returns whether the node's Lease has expired, and the node is not Ready. */
    boolean isNodeDead() {
        return evidence.lease() == Lease.EXPIRED && nodeReady() != ConditionStatus.TRUE;
    }

    /**
     * Returns whether earlier probes count. Once a pod terminates, its controller may delete all that could probe it.
     * They may have come from a single node, so they allow an action on the node only once it is dead.
     */
    boolean restsOnEarlierProbes() {
        return pod.ending() && evidence.silence() != Evidence.Silence.UNCONFIRMED && (!onNode || isNodeDead());
    }

    boolean isFate() {
        return evidence.selfReport() == SelfReport.BURNT;
    }

    /** Returns whether the node has one of the conditions that the spec names. */
    public boolean hasNodeFault() {
        return node.filter(policy()::namesFaultOf).isPresent();
    }

    ConditionStatus nodeReady() {
        return node.map(NodeFact::ready).orElse(ConditionStatus.UNKNOWN);
    }

    /** Returns whether Kubernetes or another tool says that the node cannot run the pod. */
    boolean isNodeBroken() {
        return evidence.lease() == Lease.EXPIRED
                || nodeReady() == ConditionStatus.FALSE
                || hasNodeFault()
                || pod.containers().unhealthyDevice();
    }
}
