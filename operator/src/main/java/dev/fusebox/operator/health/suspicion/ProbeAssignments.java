package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Index;
import dev.fusebox.operator.health.model.Vote;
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
 * Tells the agents which failed members they must keep trying to reach. The results of these peer probes show the
 * operator whether a failure lasts, before it repairs the pod or lets it back into its group.
 *
 * <p>A failed member, the subject, is assigned to the members that reported it as unreachable, its voters, and to any
 * others whose probes the operator wants as evidence for a repair. The names in this class call all of these members
 * voters. An agent has one list of at most {@link Case#MAX_OPEN} subjects for all its groups, which is sent when it
 * changes or the agent reconnects. Not thread-safe.
 */
public final class ProbeAssignments {
    private final Map<String, CaseWatch> sent = new HashMap<>();
    /** The subjects to probe, by group and then by the UID of the probing pod. */
    private final Map<String, Map<String, List<CaseWatch.Subject>>> wanted = new HashMap<>();

    private final Index<String> groupsByVoter = new Index<>();
    /** The voters whose list may differ from the one sent. */
    private final Set<String> changed = new LinkedHashSet<>();

    /** Forgets the list sent to the agent, because the agent has reconnected, and may have lost it. */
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
     * @param cases the group's failed members, with their voters
     * @param forRepairs the UIDs of further members that must send peer probes, by the subject's UID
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

    /** Returns the changed lists of the agents that are connected to the operator, and records them as sent. */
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
        // When a voter and a subject share several groups, the subject is listed once.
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
