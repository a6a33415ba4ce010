package dev.fusebox.operator.rules;

import static java.time.Instant.EPOCH;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Asks the rules about a fault that has not happened. The evidence is complete, every wait is over, and nothing else
 * fails, so only lasting obstacles remain: settings, opt-outs, grants and rights. Pure.
 *
 * @param pod the pod that would fail
 * @param node its node, as it is now
 * @param otherNodes the number of other nodes with a member, which could confirm the failure
 * @param hasWorkers whether any node of the cluster is no control plane
 * @param forbidden the actions for which the operator lacks a right
 * @param exhausted whether only a person can renew the group's budget
 */
public record Rehearsal(
        GroupSpec spec,
        PodFact pod,
        Optional<NodeFact> node,
        int otherNodes,
        boolean hasWorkers,
        Grants grants,
        Set<Action.Kind> forbidden,
        boolean exhausted) {

    private static final long LONG_AGO_SECONDS = Integer.MAX_VALUE;

    /** The fault. */
    public enum Scene {
        /** The node is well, and the pod's agent reports that the application has crashed or hangs. */
        FAILED_APPLICATION,
        /** The node is well, and only the pod's peers see that it does not answer. */
        FROZEN_POD,
        /** The pod does not answer its peers, and its kubelet reports a fault. */
        FAULT_SEEN_BY_KUBELET,
        /** The node's Lease has expired, and the node is NotReady. */
        LOST_NODE,
        /** The node runs, and has the spec's nodeConditions. The pod's agent reports the failure. */
        BAD_NODE,
        /** The node is well, and the pod has survived a burn. */
        SURVIVOR
    }

    /** The object of one action. */
    private enum Step {
        POD,
        TERMINATING_POD,
        POD_ON_TAINTED_NODE,
        NODE
    }

    /** Returns what keeps remediation.replace from evicting a lost pod, and deleting it by force. */
    public Optional<Reason> againstReplacing(Scene scene) {
        Removal.Ground ground = scene == Scene.LOST_NODE ? Removal.Ground.SILENT_NODE : Removal.Ground.NO_ANSWER;
        Removal removal = removal(ground, RemovalId.Kind.REPLACE);
        return ask(scene, Step.POD, removal).or(() -> ask(scene, Step.TERMINATING_POD, removal));
    }

    /** Returns what keeps remediation.replace from tainting a bad node, and evicting the pod. */
    public Optional<Reason> againstMoving() {
        Removal removal = removal(Removal.Ground.REPEATED_FAILURE, RemovalId.Kind.MOVE);
        return ask(Scene.BAD_NODE, Step.NODE, removal).or(() -> ask(Scene.BAD_NODE, Step.POD_ON_TAINTED_NODE, removal));
    }

    /** Returns what blocks podAction, or the eviction of a survivor under fate RestartPods. */
    public Optional<Reason> againstPodAction(Scene scene) {
        return ask(scene, Step.POD);
    }

    /** Returns what podAction would come to. A restart that cannot be made in place is an eviction. */
    public Action.Kind podAction(Scene scene) {
        return situation(scene, Step.POD).action().kind();
    }

    /** Returns what keeps the failed pod in its Services. Whether it is the last endpoint of one is not known here. */
    public Optional<Reason> againstMark(Scene scene) {
        Evidence evidence = evidence(scene);
        boolean checkFails = evidence.selfReport() == Evidence.SelfReport.FAILED;
        MarkSituation situation = new MarkSituation(
                spec,
                podAt(Step.POD),
                nodeAt(scene, Step.POD),
                evidence,
                checkFails,
                scene == Scene.LOST_NODE ? MarkSituation.Witness.SILENT : MarkSituation.Witness.ANSWERED,
                new MarkSituation.Peers(otherNodes + 1, checkFails ? otherNodes + 1 : otherNodes, otherNodes + 1),
                true,
                false,
                grants);
        return situation
                .blockedBy()
                .or(() -> Optional.of(Reason.RIGHTS_MISSING)
                        .filter(missing -> forbidden.contains(Action.Kind.MARK_UNREADY)));
    }

    /** Returns whether the failed pod would really be taken out of its Services, which a dry run only reports. */
    public boolean marks(Scene scene) {
        return spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE
                && againstMark(scene).isEmpty();
    }

    /** Returns what blocks nodeAction. */
    public Optional<Reason> againstNodeAction(Scene scene) {
        return ask(scene, Step.NODE);
    }

    /** Returns what keeps forceDelete from removing a pod that terminates on a lost node. */
    public Optional<Reason> againstForcedDeletion() {
        return ask(Scene.LOST_NODE, Step.TERMINATING_POD);
    }

    private static Removal removal(Removal.Ground ground, RemovalId.Kind kind) {
        return new Removal(ground, new RemovalId(kind, 1, RemovalId.ALL_RANKS, 1), List.of());
    }

    private Optional<Reason> ask(Scene scene, Step step) {
        return ask(situation(scene, step));
    }

    private RepairSituation situation(Scene scene, Step step) {
        Limits limits = new Limits(otherNodes + 1, 1, LONG_AGO_SECONDS, otherNodes, otherNodes, cluster());
        return new RepairSituation(
                step == Step.NODE,
                1,
                evidence(scene),
                limits,
                spec,
                history(),
                podAt(step),
                nodeAt(scene, step),
                EPOCH);
    }

    private Optional<Reason> ask(Scene scene, Step step, Removal removal) {
        return ask(new ReplacementSituation(
                step == Step.NODE,
                new NodeQuota(otherNodes + 1).allows(spec.namespace(), List.of()),
                1,
                removal,
                cluster(),
                spec,
                history(),
                podAt(step),
                nodeAt(scene, step),
                EPOCH));
    }

    private Optional<Reason> ask(Situation situation) {
        return situation
                .blockedBy()
                .or(() -> Optional.of(Reason.RIGHTS_MISSING)
                        .filter(missing -> forbidden.contains(situation.action().kind())));
    }

    private Limits.Cluster cluster() {
        return new Limits.Cluster(otherNodes + 1, 0, 0, 0, 0, hasWorkers, grants, LONG_AGO_SECONDS, false);
    }

    private Optional<RepairHistory> history() {
        return Optional.of(new RepairHistory(RepairHistory.empty(spec).resume(), List.of(), exhausted));
    }

    private PodFact podAt(Step step) {
        return pod.asReady(step == Step.TERMINATING_POD);
    }

    private Optional<NodeFact> nodeAt(Scene scene, Step step) {
        ConditionStatus ready = switch (scene) {
            case LOST_NODE -> ConditionStatus.UNKNOWN;
            case FAULT_SEEN_BY_KUBELET -> ConditionStatus.FALSE;
            case FAILED_APPLICATION, FROZEN_POD, BAD_NODE, SURVIVOR -> ConditionStatus.TRUE;
        };
        Set<String> faults = scene == Scene.BAD_NODE ? spec.remediation().nodeConditions() : Set.of();
        return node.map(now -> now.inState(ready, step == Step.POD_ON_TAINTED_NODE, faults));
    }

    private Evidence evidence(Scene scene) {
        Evidence.SelfReport own = switch (scene) {
            case FROZEN_POD, FAULT_SEEN_BY_KUBELET, LOST_NODE -> Evidence.SelfReport.NOTHING;
            case FAILED_APPLICATION, BAD_NODE -> Evidence.SelfReport.FAILED;
            case SURVIVOR -> Evidence.SelfReport.BURNT;
        };
        return new Evidence(
                own,
                new Evidence.Probes(otherNodes, otherNodes, otherNodes, false, false),
                own == Evidence.SelfReport.NOTHING ? OptionalLong.of(LONG_AGO_SECONDS) : OptionalLong.empty(),
                scene == Scene.LOST_NODE ? Lease.EXPIRED : Lease.FRESH,
                false,
                LONG_AGO_SECONDS,
                Evidence.Silence.FENCED);
    }
}
