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
 * Who goes on probing the subjects of open cases: those that voted against them. An agent's list is over all its groups, and is sent
 * when it changes or its stream is new. Not thread-safe.
 */
public final class ProbeAssignments {
    private final Map<String, CaseWatch> sent = new HashMap<>();

    /** What was sent to that agent is lost with its stream. */
    public void reattached(String uid) {
        sent.remove(uid);
    }

    /** Its pod is gone. */
    public void forget(String uid) {
        sent.remove(uid);
    }

    /**
     * What is to be sent now.
     *
     * @param groups with their open cases
     * @param pods by UID
     * @param attached which agents can be told
     */
    public List<AgentPush> due(
            Collection<GroupState> groups, Function<String, Optional<PodFact>> pods, Predicate<String> attached) {
        // By voter and subject, who may be in several groups together.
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
                    .addAllSubjects(
                            subjects.values().stream().limit(Cases.MAX_OPEN).toList())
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
