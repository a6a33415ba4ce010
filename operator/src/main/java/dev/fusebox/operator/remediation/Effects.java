package dev.fusebox.operator.remediation;

import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.remediation.Result.Kind;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
import java.util.function.LongSupplier;

/** The one request that changes a pod or node, and what its answer means. */
final class Effects {
    private final ClusterApi api;
    private final Orders orders;
    private final LongSupplier term;

    Effects(ClusterApi api, Orders orders, LongSupplier term) {
        this.api = api;
        this.orders = orders;
        this.term = term;
    }

    /** Acts, once, on what was just seen. */
    Result act(Look look) {
        String namespace = look.proposal().group().namespace();
        return switch (look.proposal().action()) {
            case Action.OnPod pod when pod.kind() == PodAction.RESTART -> ordered(look);
            case Action.OnPod pod -> {
                String version = look.pod().version();
                yield pod.kind() == PodAction.EVICT
                        ? result(api.evict(namespace, pod.pod(), pod.uid(), version), "create pods/eviction")
                        : result(api.delete(namespace, pod.pod(), pod.uid(), version), "delete pods");
            }
            case Action.OnNode node -> {
                Answer answer =
                        api.act(node, look.node().version(), look.proposal().marker());
                yield answer == Answer.ABSENT && !node.template().isEmpty()
                        ? new Result(Kind.NOT_ALLOWED, "there is no " + node.template())
                        : result(answer, "patch nodes");
            }
            case Action.None none -> new Result(Kind.NOT_ALLOWED, "nothing to do");
        };
    }

    /** Agents refuse an order of an earlier leader than the latest that they have obeyed. */
    private Result ordered(Look look) {
        Proposal proposal = look.proposal();
        long leader = Math.max(term.getAsLong(), look.leaderEpoch());
        return switch (orders.restart(
                proposal.caseUid(), proposal.id(), leader, proposal.action().name())) {
            case OBEYED -> new Result(Kind.DONE, "its agent restarts its containers in place");
            case REPEATED -> new Result(Kind.DONE, "its agent restarted its containers in place");
            case REFUSED -> new Result(Kind.DISOBEYED, "its agent does not restart in place");
            case OUTCOME_UNSPECIFIED, UNRECOGNIZED -> new Result(Kind.OPEN, "its agent gave no answer");
        };
    }

    static Result result(Answer answer, String right) {
        return switch (answer) {
            case DONE -> new Result(Kind.DONE, "");
            case ABSENT -> new Result(Kind.TARGET_GONE, "it was gone already");
            case CONFLICT -> new Result(Kind.OPEN, "it changed at the last moment");
            case REFUSED -> new Result(Kind.PDB_BLOCKED, "a PodDisruptionBudget refuses the eviction");
            case THROTTLED ->
                new Result(Kind.OPEN, "the API server answered 429 Too Many Requests; the operator tries again");
            case FORBIDDEN -> new Result(Kind.FORBIDDEN, right);
            case UNCERTAIN -> new Result(Kind.OPEN, "no answer came");
        };
    }
}
