package dev.fusebox.operator.health.review;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.Suspicion;
import dev.fusebox.operator.health.judgement.CaseFact;
import dev.fusebox.operator.health.judgement.Channels;
import dev.fusebox.operator.health.judgement.Channels.Lease;
import dev.fusebox.operator.health.judgement.Limits;
import dev.fusebox.operator.health.judgement.Probe;
import dev.fusebox.operator.health.judgement.Question;
import dev.fusebox.operator.health.judgement.Self;
import dev.fusebox.operator.health.judgement.Surroundings;
import dev.fusebox.operator.health.judgement.Target;
import dev.fusebox.operator.health.judgement.Testimony;
import dev.fusebox.operator.health.judgement.VerdictKind;
import dev.fusebox.operator.health.judgement.Vote;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns what is known into questions.
 *
 * @param facts of the channels that are not ours
 * @param book of what agents said
 * @param members pods of all groups, each once
 */
record Questions(ClusterFacts facts, AgentStates book, Collection<PodFact> members, long nowNanos) {

    /**
     * What to ask about a case.
     *
     * @param confirmed pod UIDs of members, of any group, against which there is a quorum and fresh probes
     */
    Question ask(
            Target target,
            Docket docket,
            Case open,
            Sighting seen,
            Set<String> confirmed,
            Limits limits,
            Self self,
            long steadyNanos) {
        return new Question(
                target,
                fact(docket, open),
                probes(docket, open),
                testimony(docket, open),
                seen.pod(),
                seen.node(),
                channels(open),
                surroundings(docket, open, confirmed),
                limits,
                self,
                seen.coordination(),
                docket.spec().remediation(),
                steadyNanos,
                nowNanos);
    }

    private static CaseFact fact(Docket docket, Case open) {
        List<PodFact> group = docket.state().selected();
        long otherNodes = nodes(group.stream().filter(p -> !p.uid().equals(open.uid())))
                .filter(n -> !n.equals(open.node()))
                .count();
        long zones = group.stream()
                .map(PodFact::zone)
                .filter(z -> !z.isEmpty())
                .distinct()
                .count();
        return new CaseFact(
                open.uid(),
                open.node(),
                VerdictKind.of(open.verdict()),
                open.uncorroborated(),
                open.voters(),
                open.observers(),
                (int) otherNodes,
                zones > 1,
                open.openedNanos());
    }

    private List<Probe> probes(Docket docket, Case open) {
        Set<String> doubted = Stream.concat(
                        docket.state().suspicions().stream().map(Suspicion::uid),
                        docket.state().cases().stream().map(Case::uid))
                .collect(Collectors.toSet());
        return open.voters().stream()
                .flatMap(voter ->
                        book.probed(voter.observer(), open.uid()).stream().map(said -> probe(voter, said, doubted)))
                .toList();
    }

    private Probe probe(Vote voter, AgentStates.ProbeResult said, Set<String> doubted) {
        return new Probe(
                voter.observer(),
                voter.node(),
                !doubted.contains(voter.observer()),
                said.reachable(),
                nowNanos - said.atNanos(),
                nowNanos - said.sinceNanos());
    }

    private Optional<Testimony> testimony(Docket docket, Case open) {
        return book.connection(open.uid())
                .filter(AgentStates.Connection::attached)
                .map(line -> new Testimony(
                        open.isOfFate()
                                ? book.burnt(open.uid(), docket.spec().key(), open.epoch())
                                : line.applicationFailed(),
                        nowNanos - line.lastMessageNanos()));
    }

    private Channels channels(Case open) {
        Optional<AgentStates.Connection> line = book.connection(open.uid());
        Channels.Stream stream = line.map(l -> l.attached() ? Channels.Stream.ALIVE : Channels.Stream.LOST)
                .orElse(Channels.Stream.UNKNOWN);
        return new Channels(
                facts.leases().freshness(open.node(), nowNanos),
                stream,
                line.map(l -> nowNanos - l.sinceNanos()).orElse(0L));
    }

    private Surroundings surroundings(Docket docket, Case open, Set<String> confirmed) {
        List<Surroundings.Companion> companions = members.stream()
                .filter(p -> p.node().equals(open.node()) && !p.uid().equals(open.uid()))
                .filter(PodFact::injected)
                .map(p -> new Surroundings.Companion(
                        p.uid(), confirmed.contains(p.uid()) ? ConditionStatus.TRUE : ConditionStatus.UNKNOWN))
                .toList();
        Predicate<String> other = n -> !n.equals(open.node());
        int groupNotFresh = (int) nodes(docket.state().selected().stream())
                .filter(other)
                .filter(this::notFresh)
                .count();
        List<String> others =
                facts.nodes().stream().map(NodeFact::name).filter(other).toList();
        return new Surroundings(companions, groupNotFresh, others.size(), (int)
                others.stream().filter(this::notFresh).count());
    }

    private boolean notFresh(String node) {
        return facts.leases().freshness(node, nowNanos) != Lease.FRESH;
    }

    private static Stream<String> nodes(Stream<PodFact> pods) {
        return pods.map(PodFact::node).filter(n -> !n.isEmpty()).distinct();
    }
}
