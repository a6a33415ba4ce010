package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Index;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.CaseWatch;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Assigns the subject of each open case to the agents that voted against it, for continued probing. An agent has one
 * list for all its groups, sent when the list changes or the agent reattaches. Not thread-safe.
 */
public final class ProbeAssignments {
    private final Map<String, CaseWatch> sent = new HashMap<>();
    /** The subjects by group and voter. */
    private final Map<String, Map<String, List<CaseWatch.Subject>>> wanted = new HashMap<>();

    private final Index<String> groupsByVoter = new Index<>();
    /** The voters whose list may differ from the one sent. */
    private final Set<String> changed = new LinkedHashSet<>();

    /** Forgets the list sent to the agent, because it was lost with the old stream. */
    public void reattached(String uid) {
        sent.remove(uid);
        changed.add(uid);
    }

    /** Forgets the agent of a deleted pod. */
    public void forget(String uid) {
        sent.remove(uid);
    }

    /**
     * Replaces the assignments of one group.
     *
     * @param forRepairs further members that shall probe, by subject
     * @param pods finds a pod by its UID
     */
    public void update(
            String group,
            List<Case> cases,
            Map<String, List<String>> forRepairs,
            Function<String, Optional<PodFact>> pods) {
        Map<String, List<CaseWatch.Subject>> byVoter = new HashMap<>();
        BiConsumer<String, List<String>> assign = (uid, probers) -> pods.apply(uid)
                .filter(pod -> !pod.address().isEmpty())
                .map(ProbeAssignments::subject)
                .ifPresent(subject -> probers.forEach(prober ->
                        byVoter.computeIfAbsent(prober, p -> new ArrayList<>()).add(subject)));
        cases.forEach(open -> assign.accept(
                open.uid(), open.voters().stream().map(Vote::observer).toList()));
        forRepairs.forEach(assign);
        if (!byVoter.equals(wanted.getOrDefault(group, Map.of()))) {
            remove(group);
            wanted.put(group, byVoter);
            byVoter.keySet().forEach(voter -> groupsByVoter.add(voter, group));
            changed.addAll(byVoter.keySet());
        }
    }

    /** Ends the assignments of a group. */
    public void remove(String group) {
        for (String voter : wanted.getOrDefault(group, Map.of()).keySet()) {
            groupsByVoter.remove(voter, group);
            changed.add(voter);
        }
        wanted.remove(group);
    }

    /** Returns the changed lists of attached agents, and records them as sent. */
    public List<AgentPush> due(Predicate<String> attached) {
        List<AgentPush> due = new ArrayList<>();
        for (String uid : changed) {
            CaseWatch now = listOf(uid);
            if (attached.test(uid) && !now.equals(sent.getOrDefault(uid, CaseWatch.getDefaultInstance()))) {
                sent.put(uid, now);
                due.add(new AgentPush(
                        uid, OperatorMessage.newBuilder().setCases(now).build()));
            }
        }
        changed.clear();
        return due;
    }

    private CaseWatch listOf(String voter) {
        // A voter and a subject may share several groups.
        Map<String, CaseWatch.Subject> subjects = new TreeMap<>();
        for (String group : groupsByVoter.get(voter)) {
            wanted.getOrDefault(group, Map.of())
                    .getOrDefault(voter, List.of())
                    .forEach(subject -> subjects.put(subject.getMember(), subject));
        }
        return CaseWatch.newBuilder()
                .addAllSubjects(subjects.values().stream().limit(Case.MAX_OPEN).toList())
                .build();
    }

    private static CaseWatch.Subject subject(PodFact pod) {
        return CaseWatch.Subject.newBuilder()
                .setMember(pod.uid())
                .setAddress(pod.peerAddress())
                .setTls(pod.peerTls())
                .build();
    }
}
