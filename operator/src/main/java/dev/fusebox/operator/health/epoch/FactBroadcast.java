package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.epoch.PodFactReporter.Fact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.proto.v1.BarrierStatus;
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

/** Turns facts that only Kubernetes knows into the messages for these members of an epoch. */
record FactBroadcast(GroupEpoch groupEpoch, Fuse fuse, Set<String> members, AgentStates agentStates) {
    private static final int SMALL_GROUP = 64;

    static FactBroadcast in(CurrentEpoch epoch, AgentStates agentStates) {
        return new FactBroadcast(
                epoch.groupEpoch(), epoch.fuse(), epoch.members().uids(), agentStates);
    }

    FactBroadcast to(Set<String> some) {
        return new FactBroadcast(groupEpoch, fuse, some, agentStates);
    }

    /** Returns the messages about these ends. A released agent learns of a departure as the end of its epoch. */
    List<AgentPush> ofEnds(List<EndedMembers.End> ends) {
        List<AgentPush> pushes = new ArrayList<>();
        if (fuse != Fuse.BURNT
                && ends.stream().anyMatch(end -> end.ofMember() && end.how().isDeparture())) {
            OperatorMessage over = OperatorMessage.newBuilder()
                    .setBarrier(BarrierStatus.newBuilder()
                            .setGroup(groupEpoch.getGroup())
                            .setEndedEpoch(groupEpoch.getEpoch()))
                    .build();
            members.stream()
                    .filter(to -> agentStates.predatesDepartures(to)
                            && agentStates.supervisors(to).supported())
                    .forEach(to -> pushes.add(new AgentPush(to, over)));
        }
        pushes.addAll(
                of(ends.stream().flatMap(end -> end.how().facts().stream()).toList()));
        return pushes;
    }

    /** If members or facts are many, an agent that can read a list gets one message for all facts that are alike. */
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
            } else if (agentStates.predatesLeaveLists(to)) {
                singles.values().forEach(single -> pushes.add(new AgentPush(to, single)));
            } else {
                pushes.add(new AgentPush(to, list));
            }
        }
        return pushes;
    }

    /**
     * A member that has missed the burn must go on watching a pod that leaves, whose silence then notifies it. An epoch
     * that was given up must not become intact because its members stop waiting for a pod.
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
