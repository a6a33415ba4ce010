package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.RemediationView.Stall;
import dev.fusebox.operator.health.RemediationView.Stall.Kind;
import dev.fusebox.operator.health.judgement.Channels.Lease;
import dev.fusebox.operator.health.judgement.RuleReason;
import dev.fusebox.operator.health.judgement.Target;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.health.review.Restraints;
import dev.fusebox.operator.health.review.Review;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Why a group waits for a person, or for something else that nobody here can give. Pure. */
final class Stalls {
    /** Owners that make no other pod while one is ending; a Job if it has a podFailurePolicy, which is not known here. */
    private static final Set<String> WAIT_FOR_THE_END = Set.of("StatefulSet", "Job");

    private Stalls() {}

    /**
     * The first reason, if there is one.
     *
     * @param pods that the group selects, ending ones too
     */
    static Optional<Stall> of(
            Docket docket, Restraints restraints, Collection<PodFact> pods, ClusterFacts facts, long nowNanos) {
        GroupSpec spec = docket.spec();
        if (docket.state().fuse() == Fuse.BURNT && !spec.reformsAutomatically()) {
            return untilResumed(Kind.REFORM_MANUAL, "reform is Manual: look why it burnt");
        }
        if (restraints.groupSpent(spec)) {
            return untilResumed(Kind.BUDGET_EXHAUSTED, "spec.remediation.maxActions are spent: look why");
        }
        if (restraints.lineageSpent(spec, lineages(docket, facts))) {
            return untilResumed(Kind.LINEAGE_EXHAUSTED, "a member was acted on too often: look why");
        }
        Optional<String> refusedPod = docket.toJudge().stream()
                .filter(c -> docket.file().refused().contains(c.uid()))
                .map(Case::name)
                .findFirst();
        if (refusedPod.isPresent()) {
            return Optional.of(new Stall(
                    Kind.PDB_BLOCKED,
                    "a PodDisruptionBudget refuses the eviction of " + refusedPod.get()
                            + "; it is asked again. If that does"
                            + " not end, look whether it has unhealthyPodEvictionPolicy AlwaysAllow, and is the only one"
                            + " for this pod"));
        }
        if (spec.remediation().mode() == Mode.ENFORCE
                && spec.remediation().nodeAction() != NodeAction.NONE
                && !restraints.allowsNodeActions(spec.namespace())) {
            return Optional.of(new Stall(
                    Kind.RIGHTS_MISSING,
                    "nodeAction is "
                            + RuleReason.camelCase(
                                    spec.remediation().nodeAction().name())
                            + ", but groups of namespace " + spec.namespace()
                            + " may not act on nodes: ask the administrator to add it to the chart's"
                            + " nodeActions.namespaces, or set nodeAction to None"));
        }
        return replacement(docket, pods, facts, nowNanos);
    }

    private static Optional<Stall> untilResumed(Kind kind, String why) {
        return Optional.of(new Stall(kind, why + ", then set the annotation " + GroupSpec.RESUME + " to a new value"));
    }

    /** A pod on a node that does not answer stays until it is fenced. */
    private static Optional<Stall> replacement(
            Docket docket, Collection<PodFact> pods, ClusterFacts facts, long nowNanos) {
        return pods.stream()
                .filter(p -> p.ending() && !p.finished() && docket.spec().selects(p))
                .filter(p -> WAIT_FOR_THE_END.contains(p.owner().kind()))
                .filter(p -> facts.leases().freshness(p.node(), nowNanos) == Lease.EXPIRED)
                .findFirst()
                .map(p -> new Stall(
                        Kind.REPLACEMENTS_CANNOT_START,
                        "pod " + p.name() + " is ending on node " + p.node() + ", which does not answer: "
                                + p.owner().kind() + " " + p.owner().name()
                                + " may make no other until it is gone; fence the node, then delete the pod by force"
                                + " or taint the node node.kubernetes.io/out-of-service"));
    }

    private static List<String> lineages(Docket docket, ClusterFacts facts) {
        return docket.toJudge().stream()
                .map(c -> Review.lineage(Target.POD, c, facts.pod(c.uid())))
                .toList();
    }
}
