package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.review.Sighting;
import dev.fusebox.operator.remediation.Bench;
import dev.fusebox.operator.remediation.Proposal;
import dev.fusebox.operator.roster.GroupSpec;
import java.util.Optional;
import java.util.function.Function;

/** The hub as a running job sees it. A question that gets no answer counts as a no. */
public interface HubBench extends Bench {
    /** Has {@link Hub#answer} called on the hub's thread, and waits briefly for the result. */
    <T> Optional<T> ask(Function<Bench, Optional<T>> question);

    @Override
    default Optional<Decision> again(Proposal proposal, GroupSpec spec, Sighting seen) {
        return ask(bench -> bench.again(proposal, spec, seen));
    }

    @Override
    default boolean ledgerRead(Optional<String> text) {
        return ask(bench -> Optional.of(bench.ledgerRead(text))).orElse(false);
    }

    @Override
    default Optional<String> pay(Proposal proposal) {
        return ask(bench -> bench.pay(proposal));
    }
}
