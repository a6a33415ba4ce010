package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import java.util.List;
import java.util.Set;

/** Chooses the members of an epoch that get a fact which only Kubernetes knows. */
record FactBroadcast(GroupEpoch groupEpoch, Fuse fuse, Set<String> members, AgentStates agentStates) {
    List<AgentPush> of(List<PodFactReporter.Fact> facts) {
        return facts.stream().flatMap(fact -> of(fact).stream()).toList();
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
