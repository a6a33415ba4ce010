package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.UnreadyMark;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a failed pod is taken out of its Services, by an {@link UnreadyMark}. A wrong mark ends nothing, and a
 * live kubelet undoes it. So unlike a repair, it waits for no patience, budget, warm-up or end of a storm. Pure.
 *
 * @param node the pod's node; empty if it is deleted or unknown
 * @param checkFails whether the pod's agent reports that its application, which has worked, has failed
 * @param witness what the operator has found by asking the pod itself
 * @param fitsCap whether maxUnhealthy allows this mark beside the group's other marks on live nodes
 * @param awaitsUpdate whether the pod's DaemonSet has a pod of a newer template
 */
public record MarkSituation(
        GroupSpec spec,
        PodFact pod,
        Optional<NodeFact> node,
        Evidence evidence,
        boolean checkFails,
        Witness witness,
        Peers peers,
        boolean fitsCap,
        boolean awaitsUpdate,
        Grants grants) {
    /** The result of asking the pod's agent over its stream, and of connecting to the pod's ports. */
    public enum Witness {
        NOT_ASKED,
        /** The agent or the pod's kernel has answered, so the pod may still serve. */
        ANSWERED,
        SILENT,
        /**
         * Nothing has answered, but that shows no failure: healthy members do not answer on those ports either, or the
         * operator shares the node of the only accuser.
         */
        INCONCLUSIVE
    }

    /**
     * The group around the pod.
     *
     * @param members the running members, the pod included
     * @param connected those that reach their peers, and that the operator has heard since the failure
     * @param nodes the number of nodes with members
     */
    public record Peers(int members, int connected, int nodes) {
        /** Two nodes have no majority, so the operator is the second witness there. */
        public boolean isPair() {
            return nodes == 2;
        }

        /** Returns whether the operator and the accusers are not themselves the part that is cut off. */
        public boolean areEnough() {
            return isPair() ? connected > 0 : 2 * connected > members;
        }
    }

    /**
     * Returns whether the spec asks for the mark on that pod. The readiness of another operator's pod can start a
     * failover, so that pod gets the mark only under podAction MarkUnready.
     */
    public static boolean isAskedFor(GroupSpec spec, PodFact pod) {
        if (spec.isJob() || Set.of("Job", "JobSet").contains(pod.owner().kind())) {
            return false;
        }
        return switch (spec.remediation().podAction()) {
            case NONE -> spec.isReplica() && spec.remediation().replace();
            case MARK_UNREADY -> true;
            case RESTART, EVICT, DELETE -> pod.owner().runsServers();
        };
    }

    /** Returns what keeps the pod from being marked after any failure: settings, opt-outs and grants. */
    public static Optional<Reason> againstAnyMark(GroupSpec spec, PodFact pod, Optional<NodeFact> node, Grants grants) {
        Obstacles found = new Obstacles();
        found.add(Reason.MODE_OBSERVE, spec.remediation().mode() == RemediationPolicy.Mode.OBSERVE);
        found.add(Reason.PAUSED, !spec.remediation().pauseRequests().isEmpty());
        found.add(Reason.NO_ACTION_CONFIGURED, !isAskedFor(spec, pod) || !spec.selects(pod));
        found.add(Reason.POD_EXCLUDED, pod.excluded());
        found.add(Reason.POD_ENDING, !pod.live());
        found.add(Reason.NODE_UNKNOWN, node.isEmpty());
        found.add(Reason.NODE_EXCLUDED, node.filter(NodeFact::excluded).isPresent());
        found.add(Reason.RIGHTS_MISSING, grants.withholds(spec, Action.Kind.MARK_UNREADY));
        return found.all().stream().findFirst();
    }

    /** Returns the first reason against the mark. The worker checks the Services' last endpoints. */
    public Optional<Reason> blockedBy() {
        Obstacles found = new Obstacles();
        found.add(Reason.TOO_FEW_AGENTS, !peers.areEnough());
        if (!checkFails) {
            checkSilence(found);
        }
        found.add(Reason.TOO_MANY_MARKS, !fitsCap && !evidence.lease().isStale());
        return againstAnyMark(spec, pod, node, grants)
                .or(() -> found.all().stream().findFirst());
    }

    private void checkSilence(Obstacles found) {
        Evidence.Probes probes = evidence.probes();
        found.add(Reason.ANSWERED_SINCE, probes.reached() || witness == Witness.ANSWERED);
        if (peers.isPair()) {
            found.add(Reason.NO_FRESH_PROBES, probes.failing() == 0);
        } else {
            found.add(Reason.NO_FRESH_PROBES, !probes.confirmFailure());
        }
        found.add(Reason.NO_FRESH_PROBES, witness == Witness.NOT_ASKED);
        found.add(
                Reason.NO_SECOND_WITNESS,
                witness == Witness.INCONCLUSIVE && !evidence.lease().isStale());
        // A DaemonSet deletes an old pod as soon as it is unready, whatever maxUnavailable says.
        found.add(Reason.ROLLOUT_WOULD_DELETE, awaitsUpdate);
    }

    /** Returns whether the answer of the pod itself can decide anything. */
    public boolean needsWitness() {
        return !checkFails
                && !evidence.probes().reached()
                && againstAnyMark(spec, pod, node, grants).isEmpty();
    }

    /**
     * Returns whether the cause of the mark is known to be over, so that it is withdrawn unless the rules allow a new one.
     * The report of a failed check ends a silence too.
     */
    public boolean hasRecovered() {
        boolean silent = pod.mark()
                .filter(mark -> mark.cause() == UnreadyMark.Cause.SILENT)
                .isPresent();
        boolean answers = evidence.probes().reached() || witness == Witness.ANSWERED;
        return (silent && (answers || checkFails))
                || (!checkFails && evidence.selfReport() == Evidence.SelfReport.RECOVERED);
    }

    public UnreadyMark.Cause cause() {
        return checkFails ? UnreadyMark.Cause.CHECK_FAILED : UnreadyMark.Cause.SILENT;
    }
}
