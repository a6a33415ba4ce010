package dev.fusebox.operator.health.review;

import dev.fusebox.operator.health.AgentStates;
import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.ClusterFacts;
import dev.fusebox.operator.health.GroupState;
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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns what is known at one moment into questions. Figures about the cluster or a group are computed once, so a
 * question costs the same in a cluster of any size. Not thread-safe.
 */
final class Questions {
    private final ClusterFacts facts;
    private final AgentStates book;
    private final Map<String, List<PodFact>> membersByNode;
    private final long nowNanos;
    private final Set<String> nodesNotFresh;
    private final IdentityHashMap<GroupState, GroupFigures> figures = new IdentityHashMap<>();

    /** What all cases of one group share. {@code doubted} has the members with a suspicion or a case. */
    private record GroupFigures(
            Set<String> nodes, Set<String> nodesNotFresh, boolean spansZones, Set<String> doubted) {}

    /** {@code membersByNode} has the pods of all groups that have an agent, each once. */
    Questions(ClusterFacts facts, AgentStates book, Map<String, List<PodFact>> membersByNode, long nowNanos) {
        this.facts = facts;
        this.book = book;
        this.membersByNode = membersByNode;
        this.nowNanos = nowNanos;
        this.nodesNotFresh = notFresh(facts.nodes().stream().map(NodeFact::name));
    }

    long nowNanos() {
        return nowNanos;
    }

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

    private GroupFigures figures(Docket docket) {
        return figures.computeIfAbsent(docket.state(), state -> {
            Set<String> nodes = names(state.selected().stream().map(PodFact::node));
            return new GroupFigures(
                    nodes,
                    notFresh(nodes.stream()),
                    names(state.selected().stream().map(PodFact::zone)).size() > 1,
                    names(Stream.concat(
                            state.suspicions().stream().map(Suspicion::uid),
                            state.cases().stream().map(Case::uid))));
        });
    }

    private CaseFact fact(Docket docket, Case open) {
        GroupFigures group = figures(docket);
        return new CaseFact(
                open.uid(),
                open.node(),
                VerdictKind.of(open.verdict()),
                open.uncorroborated(),
                open.voters(),
                open.observers(),
                countOthers(group.nodes(), open),
                group.spansZones(),
                open.openedNanos());
    }

    private List<Probe> probes(Docket docket, Case open) {
        Set<String> doubted = figures(docket).doubted();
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
        List<Surroundings.Companion> companions = membersByNode.getOrDefault(open.node(), List.of()).stream()
                .filter(p -> !p.uid().equals(open.uid()))
                .map(p -> new Surroundings.Companion(
                        p.uid(), confirmed.contains(p.uid()) ? ConditionStatus.TRUE : ConditionStatus.UNKNOWN))
                .toList();
        int otherNodes = facts.nodes().size() - (facts.node(open.node()).isPresent() ? 1 : 0);
        return new Surroundings(
                companions,
                countOthers(figures(docket).nodesNotFresh(), open),
                otherNodes,
                countOthers(nodesNotFresh, open));
    }

    /** Counts the nodes other than that of the case. */
    private static int countOthers(Set<String> nodes, Case open) {
        return nodes.size() - (nodes.contains(open.node()) ? 1 : 0);
    }

    private Set<String> notFresh(Stream<String> nodes) {
        return names(nodes.filter(node -> facts.leases().freshness(node, nowNanos) != Lease.FRESH));
    }

    private static Set<String> names(Stream<String> names) {
        return names.filter(name -> !name.isEmpty()).collect(Collectors.toSet());
    }
}
