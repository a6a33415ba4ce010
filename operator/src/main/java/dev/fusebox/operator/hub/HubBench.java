package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.review.Sighting;
import dev.fusebox.operator.remediation.Bench;
import dev.fusebox.operator.remediation.Proposal;
import dev.fusebox.operator.roster.GroupSpec;
import java.util.Optional;

/** The bench as seen from the thread of remediation: each question is asked on the hub's. */
record HubBench(WorkQueue inbox, Bench bench) implements Bench {
    @Override
    public Optional<Decision> again(Proposal proposal, GroupSpec spec, Sighting seen) {
        return inbox.ask(() -> bench.again(proposal, spec, seen));
    }

    @Override
    public boolean ledgerRead(Optional<String> text) {
        return inbox.ask(() -> Optional.of(bench.ledgerRead(text))).orElse(false);
    }

    @Override
    public Optional<String> pay(Proposal proposal) {
        return inbox.ask(() -> bench.pay(proposal));
    }
}
