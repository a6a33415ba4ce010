package dev.fusebox.operator.health.review;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.judgement.Budget;
import dev.fusebox.operator.health.judgement.Coordination;
import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.Judgement;
import dev.fusebox.operator.health.judgement.Overload;
import dev.fusebox.operator.health.judgement.RuleReason;
import dev.fusebox.operator.health.judgement.Self;
import dev.fusebox.operator.health.judgement.Target;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Judges every open case of every group, again and again, and keeps the newest decisions. Twice for each case: once with what the caches
 * say, and once more, right before something is done, with what was just read. Not thread-safe; time is an argument.
 */
public final class Review {
    private final ClusterFacts facts;
    private final AgentStates book;
    private final Restraints restraints;
    private final Supplier<Post> post;
    private final Census census = new Census();
    private final Starts starts = new Starts();
    private Set<String> confirmed = Set.of();
    /** The selected pods of each group at the last look, from which the next two fields are derived. */
    private List<List<PodFact>> selections = List.of();

    private List<PodFact> members = List.of();
    private Map<String, List<PodFact>> membersByNode = Map.of();

    /**
     * The operator's own state, as far as the review does not see it itself.
     *
     * @param leading whether it holds its own Lease
     * @param leadingForNanos since it began to lead, or started, whichever is later
     * @param loopLagNanos worst lateness of its own loop lately
     */
    public record Post(boolean leading, long leadingForNanos, long loopLagNanos) {}

    /** A review of what these say, from where this operator stands. */
    public Review(ClusterFacts facts, AgentStates book, Restraints restraints, Supplier<Post> post) {
        this.facts = facts;
        this.book = book;
        this.restraints = restraints;
        this.post = post;
    }

    /** Judges all of them. */
    public void look(Collection<Docket> all, long nowNanos) {
        indexMembers(all);
        List<Docket> dockets = all.stream().filter(docket -> !docket.isIdle()).toList();
        Census.Count count = census.take(members, book, nowNanos);
        Questions questions = new Questions(facts, book, membersByNode, nowNanos);
        confirmed = confirmed(dockets, questions);
        restraints.observeCluster(overloaded(count), nowNanos);
        for (Docket docket : dockets) {
            Set<String> ofGroup = docket.state().cases().stream()
                    .map(Case::uid)
                    .filter(confirmed::contains)
                    .collect(Collectors.toSet());
            restraints.observeGroup(docket, ofGroup, nowNanos);
        }
        starts.retain(dockets.stream()
                .flatMap(d -> d.toJudge().stream())
                .map(Case::uid)
                .collect(Collectors.toSet()));
        dockets.forEach(docket -> docket.file().judged(judge(docket, questions)));
    }

    private void indexMembers(Collection<Docket> dockets) {
        List<List<PodFact>> current =
                dockets.stream().map(docket -> docket.state().selected()).toList();
        if (!current.equals(selections)) {
            Map<String, PodFact> byUid = new LinkedHashMap<>();
            current.forEach(pods -> pods.forEach(pod -> byUid.put(pod.uid(), pod)));
            members = List.copyOf(byUid.values());
            membersByNode = members.stream()
                    .filter(pod -> pod.injected() && !pod.node().isEmpty())
                    .collect(Collectors.groupingBy(PodFact::node));
        }
        selections = current;
    }

    /** Returns the reason if too few agents are attached for any action, once they have had time to attach. */
    public Optional<RuleReason> lacksAgents() {
        Census.Count count = census.count();
        boolean lacks = count.expected() > 0
                && !Self.enough(count.attached(), count.expected())
                && post.get().leadingForNanos() >= Self.WARM_UP_NANOS;
        return lacks ? Optional.of(RuleReason.TOO_FEW_AGENTS) : Optional.empty();
    }

    /** Judges one case with what was just read. */
    public Decision again(Target target, Docket docket, Case open, Sighting seen, long nowNanos) {
        return judge(target, docket, open, seen, new Questions(facts, book, membersByNode, nowNanos));
    }

    private List<Decision> judge(Docket docket, Questions questions) {
        List<Decision> made = new ArrayList<>();
        for (Case open : docket.toJudge()) {
            // Whether the node's shared Lease is free is asked when an action is tried.
            Coordination others = new Coordination(
                    Coordination.NodeLease.NOT_USED, docket.file().refusedAgeNanos(open.uid(), questions.nowNanos()));
            Sighting seen = new Sighting(facts.pod(open.uid()), facts.node(open.node()), others, OptionalLong.empty());
            if (docket.spec().remediation().nodeAction() != RemediationPolicy.NodeAction.NONE && !open.isOfFate()) {
                made.add(judge(Target.NODE, docket, open, seen, questions));
            }
            made.add(judge(Target.POD, docket, open, seen, questions));
        }
        return made;
    }

    private Decision judge(Target target, Docket docket, Case open, Sighting seen, Questions questions) {
        long now = questions.nowNanos();
        String lineage = lineage(target, open, seen.pod());
        String unanswered = payment(docket.spec(), open, docket.file().unanswered(target, open.uid()));
        return Judgement.judge(questions.ask(
                target,
                docket,
                open,
                seen,
                confirmed,
                restraints.limits(docket, lineage, open.node(), unanswered, now),
                self(seen.readAgeNanos(), now),
                starts.steadyNanos(open, seen.pod(), now)));
    }

    /** Pays for an action, once; false if that cannot be. */
    public boolean pay(Target target, Docket docket, Case open, String id, long nowNanos) {
        return restraints.pay(
                docket,
                lineage(target, open, facts.pod(open.uid())),
                target == Target.NODE ? open.node() : "",
                payment(docket.spec(), open, id),
                nowNanos);
    }

    /** What is paid for once: each action by itself, and the fate of a burnt group as one. */
    static String payment(GroupSpec spec, Case open, String id) {
        return open.isOfFate() ? "fate/" + spec.uid() + "/" + open.epoch() : id;
    }

    /** Whose budget an action draws on. */
    public static String lineage(Target target, Case open, Optional<PodFact> pod) {
        return switch (target) {
            case POD -> pod.map(Budget::lineage).orElse("Pod/" + open.uid());
            case NODE -> Budget.lineageOfNode(open.node());
        };
    }

    private Set<String> confirmed(Collection<Docket> dockets, Questions questions) {
        Set<String> found = new HashSet<>();
        confirmed = Set.of();
        for (Docket docket : dockets) {
            judge(docket, questions).stream().filter(Decision::confirmed).forEach(d -> found.add(d.caseUid()));
        }
        return found;
    }

    /** A node is dead if all members on it are confirmed suspects. */
    private boolean overloaded(Census.Count count) {
        long dead = confirmed.isEmpty()
                ? 0
                : membersByNode.values().stream()
                        .filter(on -> on.stream().allMatch(p -> confirmed.contains(p.uid())))
                        .count();
        return Overload.ofCluster(membersByNode.size(), (int) dead, count.known(), count.silent());
    }

    private Self self(OptionalLong readAgeNanos, long nowNanos) {
        Post here = post.get();
        return new Self(
                here.leading(),
                here.leadingForNanos(),
                here.loopLagNanos(),
                census.count().expected(),
                census.count().attached(),
                census.enoughForNanos(nowNanos),
                readAgeNanos);
    }
}
