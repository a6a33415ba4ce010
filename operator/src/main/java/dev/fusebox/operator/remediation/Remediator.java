package dev.fusebox.operator.remediation;

import dev.fusebox.operator.health.BoundedMap;
import dev.fusebox.operator.health.judgement.Coordination.NodeLease;
import dev.fusebox.operator.remediation.Result.Kind;
import dev.fusebox.operator.roster.NodeFact;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Does one job at a time. An action is a look, an entry in the ledger, and one request. Nothing can double it: pods and nodes are changed only
 * as they were seen, the ledger is written only over what was read, and a new leader does nothing until all that its predecessor may have
 * begun has ended. Not thread-safe.
 */
public final class Remediator {
    /** Whoever stood still since its look, looks again. */
    public static final long LOOK_NANOS = 20_000_000_000L;

    private final ClusterApi api;
    private final Bench bench;
    private final LongSupplier clock;
    private final LedgerPage ledger;
    private final Effects effects;
    /** The ids of the latest actions whose request was sent. */
    private final Map<String, Boolean> sent = new BoundedMap<>(64);

    /**
     * Nothing done yet.
     *
     * @param term of this leader; orders to agents carry it
     * @param clock monotonic nanoseconds
     */
    public Remediator(ClusterApi api, Orders orders, Bench bench, LongSupplier term, LongSupplier clock) {
        this.api = api;
        this.bench = bench;
        this.clock = clock;
        this.ledger = new LedgerPage(api, bench);
        this.effects = new Effects(api, orders, term);
    }

    /** Does that, and says how it ended. */
    public Result run(Job job) {
        return switch (job) {
            case Job.ReadLedger read -> new Result(ledger.read() ? Kind.DONE : Kind.OPEN, "the ledger");
            case Job.Ask ask ->
                new Result(
                        api.may(ask.verb(), ask.resource(), ask.namespace())
                                .found()
                                .map(may -> may ? Kind.DONE : Kind.FORBIDDEN)
                                .orElse(Kind.OPEN),
                        ask.resource());
            case Proposal proposal -> act(proposal);
            case Job.Undo undo -> undo(undo);
        };
    }

    private Result act(Proposal proposal) {
        long begunNanos = clock.getAsLong();
        NodeLease lease = proposal.dryRun() ? NodeLease.NOT_USED : api.holdNode(proposal.node());
        try {
            Look look = Look.at(proposal, lease, api, ledger, bench);
            Optional<Result> end = sent.containsKey(proposal.id()) ? look.doneBefore() : Optional.empty();
            end = end.or(look::against);
            if (end.isPresent() || proposal.dryRun()) {
                return end.orElseGet(() -> new Result(Kind.NOT_ALLOWED, "mode DryRun"));
            }
            end = ledger.pay(proposal);
            if (end.isPresent()) {
                return end.get();
            }
            if (clock.getAsLong() - begunNanos >= LOOK_NANOS) {
                return new Result(Kind.OPEN, "the look was too long ago");
            }
            sent.put(proposal.id(), true);
            return effects.act(look);
        } finally {
            if (lease == NodeLease.HELD) {
                api.releaseNode(proposal.node());
            }
        }
    }

    private Result undo(Job.Undo undo) {
        if (!api.leading().found().orElse(false)) {
            return new Result(Kind.DEPOSED, "this process does not lead");
        }
        Read<NodeFact> now = api.node(undo.node());
        if (now instanceof Read.Unknown<NodeFact>) {
            return new Result(Kind.OPEN, "the node could not be read");
        }
        return now.found()
                .filter(node -> node.marker().equals(undo.marker()))
                .map(node -> api.release(undo.node(), node.uid(), now.version(), undo.takenOver()))
                .map(answer -> Effects.result(answer, "patch nodes"))
                .orElseGet(() -> new Result(Kind.TARGET_GONE, "the marker on the node is not ours"));
    }
}
