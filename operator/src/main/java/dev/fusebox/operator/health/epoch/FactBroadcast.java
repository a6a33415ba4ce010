package dev.fusebox.operator.health.epoch;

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

/** Chooses the members of an epoch that get a fact which only Kubernetes knows. */
record FactBroadcast(GroupEpoch groupEpoch, Fuse fuse, Set<String> members, AgentStates agentStates) {
    private static final int SMALL_GROUP = 64;

    static FactBroadcast in(CurrentEpoch epoch, AgentStates agentStates) {
        return new FactBroadcast(
                epoch.groupEpoch(), epoch.fuse(), epoch.members().uids(), agentStates);
    }

    List<AgentPush> of(List<PodFactReporter.Fact> facts) {
        return facts.stream().flatMap(fact -> of(fact).stream()).toList();
    }

    /**
     * Returns the messages about pods that are being deleted. In a large group, an agent that can read a list gets one
     * message for all of them.
     */
    List<AgentPush> ofLeaves(List<String> uids) {
        List<PodFactReporter.Fact> facts =
                uids.stream().map(PodFactReporter::leave).toList();
        if (facts.size() < 2 || members.size() <= SMALL_GROUP) {
            return of(facts);
        }
        Map<String, OperatorMessage> singles = new LinkedHashMap<>();
        facts.forEach(fact -> singles.put(fact.uid(), fact.message(groupEpoch)));
        OperatorMessage.Builder builder = facts.getFirst().message(groupEpoch).toBuilder();
        builder.getFactBuilder().addAllOtherMembers(uids.subList(1, uids.size()));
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

    private List<AgentPush> of(PodFactReporter.Fact fact) {
        OperatorMessage message = fact.message(groupEpoch);
        return members.stream()
                .filter(to -> to.equals(fact.uid()) || isFor(to, fact))
                .map(to -> new AgentPush(to, message))
                .toList();
    }

    /**
     * A member that has missed the burn must go on watching a pod that leaves, whose silence then notifies it. An epoch
     * that was given up must not become intact because its members stop waiting for a pod.
     */
    private boolean isFor(String member, PodFactReporter.Fact fact) {
        return switch (fuse) {
            case FORMING, INTACT -> true;
            case BURNT ->
                fact.kind() != ReportedFact.Kind.POD_LEFT
                        || agentStates.burnt(member, groupEpoch.getGroup(), groupEpoch.getEpoch());
            case NONE -> false;
        };
    }
}
