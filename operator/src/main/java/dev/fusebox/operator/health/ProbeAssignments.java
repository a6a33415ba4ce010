package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Assigns the subject of each open case to the agents that voted against it, for continued probing. An agent has one
 * list for all its groups, sent when the list changes or the agent reattaches. Not thread-safe.
 */
public final class ProbeAssignments {
    private final Map<String, CaseWatch> sent = new HashMap<>();

    /** Forgets the list sent to the agent, because it was lost with the old stream. */
    public void reattached(String uid) {
        sent.remove(uid);
    }

    /** Forgets the agent of a deleted pod. */
    public void forget(String uid) {
        sent.remove(uid);
    }

    /**
     * Returns the lists to send now, and records them as sent.
     *
     * @param groups with their open cases
     * @param pods by UID
     * @param attached whether an agent is attached
     */
    public List<AgentPush> due(
            Collection<GroupState> groups, Function<String, Optional<PodFact>> pods, Predicate<String> attached) {
        // Keyed by voter and subject, because the two may share several groups.
        Map<String, Map<String, CaseWatch.Subject>> wanted = new TreeMap<>();
        sent.keySet().forEach(voter -> wanted.put(voter, new LinkedHashMap<>()));
        groups.stream().flatMap(group -> group.cases().stream()).forEach(open -> pods.apply(open.uid())
                .filter(pod -> !pod.address().isEmpty())
                .ifPresent(pod -> open.voters()
                        .forEach(voter -> wanted.computeIfAbsent(voter.observer(), v -> new LinkedHashMap<>())
                                .put(pod.uid(), subject(pod)))));
        List<AgentPush> due = new ArrayList<>();
        wanted.forEach((uid, subjects) -> {
            CaseWatch now = CaseWatch.newBuilder()
                    .addAllSubjects(subjects.values().stream()
                            .limit(OpenFailureCases.MAX_OPEN)
                            .toList())
                    .build();
            if (attached.test(uid) && !now.equals(sent.getOrDefault(uid, CaseWatch.getDefaultInstance()))) {
                sent.put(uid, now);
                due.add(new AgentPush(
                        uid, OperatorMessage.newBuilder().setCases(now).build()));
            }
        });
        return due;
    }

    private static CaseWatch.Subject subject(PodFact pod) {
        return CaseWatch.Subject.newBuilder()
                .setMember(pod.uid())
                .setAddress(pod.peerAddress())
                .setTls(pod.peerTls())
                .build();
    }
}
