package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.judgement.RuleOutcome;
import dev.fusebox.operator.health.review.CaseFile;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.health.review.Review;
import dev.fusebox.operator.remediation.ClusterApi;
import dev.fusebox.operator.remediation.Orders;
import dev.fusebox.operator.remediation.Remediator;
import dev.fusebox.operator.roster.GroupSpec;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** One operator without its threads: what it knows, what it decides, and the real remediation, all on one virtual clock. */
final class Replica {
    final ClusterFacts facts = new ClusterFacts();
    final AgentStates agentStates = new AgentStates();
    /** The agents attached to this replica. */
    final Set<String> attached = new HashSet<>();

    private final Remedies remedies;
    private final Remediator remediator;
    private final Supplier<String> ids;
    private final LongSupplier clock;
    private final Supplier<Instant> wall;
    private CaseFile file = new CaseFile();
    private long leadingSinceNanos = Long.MAX_VALUE;
    private long term;

    Replica(ClusterApi api, Orders orders, Supplier<String> ids, LongSupplier clock, Supplier<Instant> wall) {
        this.remedies = new Remedies(facts, agentStates, this::post, clock, (group, event) -> {});
        this.remediator = new Remediator(api, orders, remedies, () -> term, clock);
        this.ids = ids;
        this.clock = clock;
        this.wall = wall;
    }

    boolean leads() {
        return leadingSinceNanos != Long.MAX_VALUE;
    }

    void lead(long newTerm) {
        follow();
        term = newTerm;
        leadingSinceNanos = clock.getAsLong();
    }

    void follow() {
        leadingSinceNanos = Long.MAX_VALUE;
        remedies.newTerm();
        file = new CaseFile();
    }

    /** Another object has its name now. */
    void groupDeleted() {
        file = new CaseFile();
    }

    /** Looks at everything once, and does the next job if there is one. */
    void turn(GroupSpec spec, GroupState state) {
        remedies.look(List.of(new Docket(spec, state, file)));
        remedies.next(ids).ifPresent(job -> remedies.finished(job, remediator.run(job), wall.get()));
    }

    /** What stands against acting now, of each decision. */
    List<String> against(GroupSpec spec, GroupState state) {
        return remedies.view(new Docket(spec, state, file), facts.podsIn(spec.namespace())).decisions().stream()
                .map(d -> d.action().name() + " "
                        + d.blockedBy().map(RuleOutcome::reason).orElse("allowed"))
                .toList();
    }

    private Review.Post post() {
        return new Review.Post(leads(), leads() ? clock.getAsLong() - leadingSinceNanos : 0, 0);
    }
}
