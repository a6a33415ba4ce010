package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.health.epoch.PodFactReporter.Fact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the messages that tell a group's members a fact that only Kubernetes knows, such as that a member's pod was
 * deleted or its container restarted. It chooses who gets each fact.
 *
 * @param groupEpoch the group and its current epoch
 * @param fuse the fuse of that epoch; none if the operator has given the epoch up
 * @param members the pod UIDs of the receivers
 */
record FactBroadcast(GroupEpoch groupEpoch, Fuse fuse, Set<String> members, AgentStates agentStates) {
    /** Up to this many members and facts, each fact gets a message of its own. */
    private static final int SMALL_GROUP = 64;

    /** Returns a broadcast to all members of the epoch. */
    static FactBroadcast in(CurrentEpoch epoch, AgentStates agentStates) {
        return new FactBroadcast(
                epoch.groupEpoch(), epoch.fuse(), epoch.members().uids(), agentStates);
    }

    /** Returns the same broadcast for other receivers. */
    FactBroadcast to(Set<String> some) {
        return new FactBroadcast(groupEpoch, fuse, some, agentStates);
    }

    /** Returns the messages about these ended members. */
    List<AgentPush> ofEnds(List<EndedMembers.End> ends) {
        return of(ends.stream().flatMap(end -> end.how().facts().stream()).toList());
    }

    /**
     * Returns the messages about these facts. When members or facts are many, facts that differ only in their pod share
     * one message.
     */
    List<AgentPush> of(List<Fact> facts) {
        int listed = Math.max(members.size(), facts.size()) > SMALL_GROUP ? GroupSpec.MAX_MEMBERS : 1;
        return facts.stream()
                .collect(Collectors.groupingBy(
                        fact -> new Fact("", fact.kind(), fact.detail(), fact.endsEpoch()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(alike -> IntStream.iterate(0, from -> from < alike.size(), from -> from + listed)
                        .mapToObj(from -> alike.subList(from, Math.min(alike.size(), from + listed))))
                .flatMap(alike -> ofAlike(alike).stream())
                .toList();
    }

    private List<AgentPush> ofAlike(List<Fact> facts) {
        Map<String, OperatorMessage> singles = new LinkedHashMap<>();
        facts.forEach(fact -> singles.put(fact.uid(), fact.message(groupEpoch)));
        OperatorMessage.Builder builder = facts.getFirst().message(groupEpoch).toBuilder();
        facts.stream().skip(1).map(Fact::uid).forEach(builder.getFactBuilder()::addOtherMembers);
        OperatorMessage list = builder.build();
        List<AgentPush> pushes = new ArrayList<>();
        for (String to : members) {
            if (!isFor(to, facts.getFirst())) {
                Optional.ofNullable(singles.get(to)).ifPresent(own -> pushes.add(new AgentPush(to, own)));
            } else {
                pushes.add(new AgentPush(to, list));
            }
        }
        return pushes;
    }

    /**
     * Returns whether the member may be told the fact about another pod. A pod is always told a fact about itself.
     *
     * <p>When a failure has ended the epoch and the member does not know yet, it is not told that a pod leaves as
     * planned: it must keep watching the leaving pod, whose silence then reveals the failure. When the operator has
     * given up an epoch whose members were still connecting, they are told nothing, because they would stop waiting for
     * the pod, and could start the job without it.
     */
    private boolean isFor(String member, Fact fact) {
        return switch (fuse) {
            case FORMING, INTACT -> true;
            case BURNT ->
                fact.kind() != ReportedFact.Kind.POD_LEFT
                        || agentStates.burnt(member, groupEpoch.getGroup(), groupEpoch.getEpoch());
            case NONE -> false;
        };
    }
}
