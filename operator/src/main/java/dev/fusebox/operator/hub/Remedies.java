package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.BoundedMap;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.HealthEvent;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.judgement.Action;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.RuleOutcome;
import dev.fusebox.operator.health.review.CaseFile;
import dev.fusebox.operator.health.review.Docket;
import dev.fusebox.operator.health.review.Restraints;
import dev.fusebox.operator.health.review.Review;
import dev.fusebox.operator.health.review.Sighting;
import dev.fusebox.operator.remediation.Bench;
import dev.fusebox.operator.remediation.Job;
import dev.fusebox.operator.remediation.Proposal;
import dev.fusebox.operator.remediation.Result;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.proto.v1.Fate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What is done about open cases: chooses the next job from the newest decisions, hears how it ended, and shows both. What it remembers of a
 * group is in the group's own file. On the hub's thread.
 */
final class Remedies implements Bench {
    private static final Logger LOG = LoggerFactory.getLogger(Remedies.class);
    private static final String TAKEN_OVER =
            "somebody else evicts its pods, so it stays cordoned until somebody makes it schedulable";
    private static final long AGAIN_NANOS = 5_000_000_000L;
    private static final long RARELY_NANOS = 60_000_000_000L;

    private final ClusterFacts facts;
    private final Supplier<Review.Post> post;
    private final LongSupplier clock;
    private final BiConsumer<GroupSpec, HealthEvent> happened;
    private final Restraints restraints = new Restraints();
    private final Review review;
    private final MissingRights missingRights = new MissingRights();
    private final SizeLimits sizeLimits = new SizeLimits();
    private final Cordons cordons = new Cordons();
    private Optional<Long> ledgerNotBeforeNanos = Optional.empty();
    /** As of the last look. */
    private Map<String, Docket> dockets = Map.of();

    private boolean busy;
    private String judged = "";
    /** What spoke for each of the latest actions that were paid for, by id. */
    private final Map<String, String> planned = new BoundedMap<>(64);

    /**
     * Nothing decided yet.
     *
     * @param post where this operator stands
     * @param clock monotonic nanoseconds
     * @param happened takes what people should hear
     */
    Remedies(
            ClusterFacts facts,
            AgentStates book,
            Supplier<Review.Post> post,
            LongSupplier clock,
            BiConsumer<GroupSpec, HealthEvent> happened) {
        this.facts = facts;
        this.post = post;
        this.review = new Review(facts, book, restraints, post);
        this.clock = clock;
        this.happened = happened;
    }

    /** How many nodes carry our marker. From any thread. */
    int heldNodes() {
        return cordons.held();
    }

    SizeLimits sizeLimits() {
        return sizeLimits;
    }

    Restraints restraints() {
        return restraints;
    }

    /** Judges all groups anew. */
    void look(Collection<Docket> all) {
        long now = clock.getAsLong();
        dockets = all.stream().collect(Collectors.toMap(d -> d.spec().key(), d -> d));
        List<Docket> active = all.stream().filter(docket -> !docket.isIdle()).toList();
        review.look(all, now);
        cordons.look(facts, dockets, now);
        for (Docket docket : active) {
            Set<String> open = docket.toJudge().stream().map(Case::uid).collect(Collectors.toSet());
            docket.file().news(open, now).forEach(news -> happened.accept(docket.spec(), news));
        }
    }

    /**
     * What people see of one group.
     *
     * @param pods that it selects, ending ones too
     */
    RemediationView view(Docket docket, Collection<PodFact> pods) {
        long now = clock.getAsLong();
        CaseFile file = docket.file();
        List<String> uids = docket.toJudge().stream().map(Case::uid).toList();
        return new RemediationView(
                docket.spec().remediation(),
                uids.stream().flatMap(uid -> file.shown(uid).stream()).toList(),
                uids.stream().filter(uid -> file.told(uid, now)).collect(Collectors.toSet()),
                Stalls.of(docket, restraints, pods, facts, now)
                        .or(() -> missingRights.stall(docket.spec().namespace(), needs(docket)))
                        .or(() -> sizeLimits.stall(docket.state())),
                Stream.concat(restraints.against(docket).stream(), review.lacksAgents().stream())
                        .toList(),
                file.done());
    }

    /** The next thing to do, if there is any and nothing is being done. */
    Optional<Job> next(Supplier<String> ids) {
        long now = clock.getAsLong();
        if (busy || !post.get().leading()) {
            return Optional.empty();
        }
        Optional<Job> job = readLedger(now)
                .or(() -> cordons.due(now))
                .or(() -> dockets.values().stream()
                        .filter(docket -> !docket.isIdle())
                        .flatMap(docket -> action(docket, ids, now).stream())
                        .findFirst())
                .or(() -> missingRights.due(
                        dockets.values().stream()
                                .filter(docket -> docket.spec().remediation().mode() == Mode.ENFORCE)
                                .flatMap(this::needs),
                        now));
        busy = job.isPresent();
        return job;
    }

    /** It is read once for whoever may act, and again after it was lost. */
    private Optional<Job> readLedger(long now) {
        boolean wanted =
                dockets.values().stream().anyMatch(d -> d.spec().remediation().mode() != Mode.OBSERVE);
        boolean may = ledgerNotBeforeNanos.filter(at -> now - at < 0).isEmpty();
        return wanted && may && !restraints.ledgerRead() ? Optional.of(new Job.ReadLedger()) : Optional.empty();
    }

    private Stream<Job.Ask> needs(Docket docket) {
        boolean restartsInPlace = docket.state().selected().stream().allMatch(PodFact::restartsInPlace);
        return MissingRights.needs(docket.spec(), restartsInPlace);
    }

    private Optional<Proposal> action(Docket docket, Supplier<String> ids, long now) {
        return docket.file().newest().stream()
                .filter(Decision::worthTrying)
                .flatMap(decision -> docket.toJudge(decision.caseUid()).stream()
                        .flatMap(open -> proposal(docket, decision, open, ids, now).stream()))
                .findFirst();
    }

    private static Optional<Proposal> proposal(
            Docket docket, Decision decision, Case open, Supplier<String> ids, long now) {
        return docket.file()
                .attempt(decision.action().target(), open.uid(), ids, now)
                .map(id -> new Proposal(
                        docket.spec(), id, open.uid(), decision.action(), open.name(), open.node(), decision.dryRun()));
    }

    /** A job ended. */
    void finished(Job job, Result result, Instant wall) {
        long now = clock.getAsLong();
        busy = false;
        switch (job) {
            case Job.ReadLedger read -> ledgerNotBeforeNanos = Optional.of(now + AGAIN_NANOS);
            case Job.Ask ask -> {}
            case Job.Undo undo -> undone(undo, result, now);
            case Proposal proposal -> docket(proposal).ifPresent(d -> acted(d, proposal, result, wall, now));
        }
        missingRights.ended(job, result.kind(), now);
    }

    private void acted(Docket docket, Proposal proposal, Result result, Instant wall, long now) {
        long pause =
                switch (result.kind()) {
                    case FORBIDDEN, DISOBEYED, DEPOSED -> RARELY_NANOS;
                    case DONE, TARGET_GONE, NOT_ALLOWED, PDB_BLOCKED, OPEN -> AGAIN_NANOS;
                };
        docket.file().tried(proposal.target(), proposal.caseUid(), result.kind() != Result.Kind.OPEN, now + pause);
        if (result.kind() == Result.Kind.PDB_BLOCKED) {
            docket.file().refused(proposal.caseUid(), now);
        }
        if (planned.containsKey(proposal.id())) {
            tell(docket, proposal, result, wall);
        }
    }

    private void tell(Docket docket, Proposal proposal, Result result, Instant wall) {
        Action action = proposal.action();
        String kind = result.kind().text();
        switch (result.kind()) {
            case DONE, DISOBEYED, TARGET_GONE -> {
                happened.accept(docket.spec(), new HealthEvent.ActionTaken(action, kind, result.detail()));
                if (action instanceof Action.OnNode node
                        && node.kind() != NodeAction.REMEDIATION_TEMPLATE
                        && result.kind() == Result.Kind.DONE) {
                    happened.accept(
                            docket.spec(),
                            new HealthEvent.NodeCordoned(
                                    node.node(), node.uid(), planned.getOrDefault(proposal.id(), "")));
                }
                long epoch = docket.toJudge(proposal.caseUid())
                        .map(Case::epoch)
                        .orElse(docket.state().epoch());
                docket.file().done(new RemediationView.Done(proposal.caseUid(), epoch, action.name(), kind, wall));
            }
            case NOT_ALLOWED, PDB_BLOCKED, FORBIDDEN, DEPOSED ->
                happened.accept(docket.spec(), new HealthEvent.ActionSkipped(action, kind, result.detail()));
            case OPEN -> {}
        }
    }

    private void undone(Job.Undo undo, Result result, long now) {
        cordons.undone(undo, now);
        if (result.kind() != Result.Kind.DONE) {
            return;
        }
        String why = undo.takenOver() ? TAKEN_OVER : "it has been well for long enough";
        HealthEvent told = undo.takenOver()
                ? new HealthEvent.NodeCordoned(undo.node(), undo.nodeUid(), why)
                : new HealthEvent.NodeUncordoned(undo.node(), undo.nodeUid(), why);
        // The group that could tell it may be gone.
        LOG.info("the marker {} is off node {}: {}", undo.marker(), undo.node(), why);
        Optional.ofNullable(dockets.get(undo.group())).ifPresent(docket -> happened.accept(docket.spec(), told));
    }

    /** This replica begins or ends to lead: what was spent is read anew. */
    void newTerm() {
        restraints.ledgerLost();
        sizeLimits.clear();
        dockets = Map.of();
    }

    /** The Eviction API began to end that pod. If that was not our doing, somebody empties its node. */
    void evicted(PodFact pod) {
        if (dockets.values().stream().noneMatch(docket -> docket.file().attempted(pod.uid()))) {
            cordons.takenOver(pod.node());
        }
    }

    /** See {@link HubInput.RightsMissing}. */
    void rightsMissing(Map<String, String> missing) {
        missingRights.watches(missing);
    }

    @Override
    public Optional<Decision> again(Proposal proposal, GroupSpec spec, Sighting seen) {
        long now = clock.getAsLong();
        Optional<Docket> wanted = docket(proposal).map(d -> d.under(spec));
        Optional<Decision> decision = wanted.flatMap(docket -> docket.toJudge(proposal.caseUid())
                .filter(c -> !c.isOfFate() || spec.fate() == Fate.RESTART_PODS)
                .map(c -> review.again(proposal.target(), docket, c, seen, now)));
        decision.ifPresent(d -> wanted.ifPresent(w -> w.file().decided(proposal.target(), d, now)));
        judged = decision.map(Remedies::why).orElse("");
        return decision;
    }

    @Override
    public boolean ledgerRead(Optional<String> text) {
        return restraints.ledgerRead(text, clock.getAsLong());
    }

    @Override
    public Optional<String> pay(Proposal proposal) {
        long now = clock.getAsLong();
        Optional<Docket> docket = docket(proposal);
        Optional<Case> open = docket.flatMap(d -> d.toJudge(proposal.caseUid()));
        if (docket.isEmpty()
                || open.isEmpty()
                || !review.pay(proposal.target(), docket.get(), open.get(), proposal.id(), now)) {
            return Optional.empty();
        }
        if (planned.putIfAbsent(proposal.id(), judged) == null) {
            happened.accept(docket.get().spec(), new HealthEvent.ActionPlanned(proposal.action(), judged));
        }
        return Optional.of(restraints.ledger(now));
    }

    /** Of that very object, and not of another one of its name. */
    private Optional<Docket> docket(Proposal proposal) {
        return Optional.ofNullable(dockets.get(proposal.group().key()))
                .filter(d -> d.spec().uid().equals(proposal.group().uid()));
    }

    /** The first rules that speak for it. */
    private static String why(Decision decision) {
        return decision.outcomes().stream()
                .filter(RuleOutcome::holds)
                .limit(4)
                .map(RuleOutcome::message)
                .filter(m -> !m.isEmpty())
                .collect(Collectors.joining("; "));
    }
}
