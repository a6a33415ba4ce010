package dev.fusebox.operator.remediation;

import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.health.judgement.Coordination;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.Target;
import dev.fusebox.operator.health.review.Sighting;
import dev.fusebox.operator.remediation.ClusterApi.GroupNow;
import dev.fusebox.operator.remediation.Result.Kind;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What was seen of a case in one look, by fresh reads, and what follows from it.
 *
 * @param eviction what one would say now; DONE where none is asked for
 * @param remediation that the node has, by the id of its action; absent where none is asked for
 * @param leaderEpoch that the first release may have written: orders do not fall below it
 * @param decision by what was read; empty if the case is closed, or the group's spec not valid
 */
record Look(
        Proposal proposal,
        Read<PodFact> pod,
        Read<NodeFact> node,
        Optional<Boolean> leading,
        Answer eviction,
        Read<String> remediation,
        long leaderEpoch,
        Optional<Decision> decision) {
    /** Looks, and has the case judged. The owner's word is read last: nothing but paying comes between it and the effect. */
    static Look at(Proposal proposal, Coordination.NodeLease lease, ClusterApi api, LedgerPage ledger, Bench bench) {
        String namespace = proposal.group().namespace();
        Read<PodFact> pod = pod(proposal, api);
        Read<NodeFact> node = api.node(proposal.node());
        Optional<Boolean> leading = api.leading().found();
        boolean evicts = proposal.action() instanceof Action.OnPod on && on.kind() == PodAction.EVICT;
        Answer eviction = evicts ? api.tryEviction(namespace, proposal.pod(), proposal.caseUid()) : Answer.DONE;
        Read<String> remediation =
                proposal.action() instanceof Action.OnNode on && !on.template().isEmpty()
                        ? api.remediation(
                                // Another group may have another template.
                                node.found()
                                        .map(NodeFact::marker)
                                        .filter(marker -> marker.contains(" "))
                                        .map(marker -> marker.replaceFirst(".* ", ""))
                                        .orElse(on.template()),
                                proposal.node())
                        : new Read.Absent<>();
        ledger.look();
        Optional<GroupNow> group = api.group(namespace, proposal.group().name()).found();
        Coordination others =
                new Coordination(lease, eviction == Answer.REFUSED ? OptionalLong.of(0) : OptionalLong.empty());
        Optional<Decision> decision = group.flatMap(GroupNow::spec)
                .filter(spec -> spec.uid().equals(proposal.group().uid()))
                .flatMap(spec -> bench.again(
                        proposal, spec, new Sighting(pod.found(), node.found(), others, OptionalLong.of(0))));
        return new Look(
                proposal,
                pod,
                node,
                leading,
                eviction,
                remediation,
                group.map(GroupNow::leaderEpoch).orElse(0L),
                decision);
    }

    /** One of the same name with another UID is somebody else. */
    private static Read<PodFact> pod(Proposal proposal, ClusterApi api) {
        Read<PodFact> named = api.pod(proposal.group().namespace(), proposal.pod());
        boolean isAnother =
                named.found().filter(p -> !p.uid().equals(proposal.caseUid())).isPresent();
        return isAnother ? new Read.Absent<>() : named;
    }

    /** What an earlier try under the same id left behind, whose answer was lost: it is not done again. */
    Optional<Result> doneBefore() {
        if (remediation.found().filter(proposal.id()::equals).isPresent()
                || node.found()
                        .filter(n -> n.marker().equals(proposal.marker()))
                        .isPresent()) {
            return Optional.of(new Result(Kind.DONE, "the node carries this action's marker"));
        }
        boolean removes = proposal.action() instanceof Action.OnPod on && on.kind() != PodAction.RESTART;
        boolean ending = pod.found().filter(PodFact::ending).isPresent();
        return removes && ending
                ? Optional.of(new Result(Kind.DONE, "the pod's deletion has begun"))
                : Optional.empty();
    }

    /** What stands against acting; empty if nothing does. */
    Optional<Result> against() {
        if (pod instanceof Read.Unknown<PodFact>
                || node instanceof Read.Unknown<NodeFact>
                || remediation instanceof Read.Unknown<String>) {
            return Optional.of(new Result(Kind.OPEN, "the target could not be read"));
        }
        if (proposal.target() == Target.POD && pod.found().isEmpty()) {
            return Optional.of(new Result(Kind.TARGET_GONE, "the pod is gone"));
        }
        if (proposal.target() == Target.NODE && node.found().isEmpty()) {
            return Optional.of(new Result(Kind.TARGET_GONE, "the node is gone"));
        }
        if (leading.isEmpty()) {
            return Optional.of(new Result(Kind.OPEN, "the leader's Lease could not be read"));
        }
        if (!leading.get()) {
            return Optional.of(new Result(Kind.DEPOSED, "this process does not lead, by a fresh read"));
        }
        if (decision.isEmpty()) {
            return Optional.of(new Result(Kind.NOT_ALLOWED, "the case is closed, or the group's spec is not valid"));
        }
        if (remediation.found().isPresent()) {
            return Optional.of(new Result(Kind.NOT_ALLOWED, "the node is being remediated already"));
        }
        if (eviction == Answer.FORBIDDEN || eviction == Answer.REFUSED || eviction == Answer.THROTTLED) {
            return Optional.of(Effects.result(eviction, "create pods/eviction"));
        }
        if (eviction == Answer.UNCERTAIN) {
            return Optional.of(new Result(Kind.OPEN, "it is not known whether the eviction would be refused"));
        }
        Decision now = decision.get();
        if (!now.allowed() || now.dryRun()) {
            return Optional.of(new Result(
                    Kind.NOT_ALLOWED,
                    now.blockedBy().map(o -> o.reason() + ": " + o.message()).orElse("nothing to do")));
        }
        return now.action().equals(proposal.action())
                ? Optional.empty()
                : Optional.of(new Result(Kind.NOT_ALLOWED, "another action is called for now"));
    }
}
