package dev.fusebox.operator.health.suspicion;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Vote;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The list of a group's failed members, from which the operator decides about repairs. Each entry is a {@link Case}.
 *
 * <p>Each agent watches a few other members, as their observer, and votes against one that it cannot reach, which is
 * then suspected. A case opens when the agents declare a member failed, which is a verdict. The agents' reports expire
 * with the epoch, but a repair may come later, so the case keeps the evidence. It closes when the member is back in a
 * running epoch, or its pod is gone or ending. Not thread-safe; time is an argument.
 */
public final class OpenFailureCases {

    /** The limit on the observers of one member, and on the voters listed in a status. */
    static final int MAX_VOTERS = 16;

    private final Map<String, Case> open = new TreeMap<>();

    /**
     * The members that were suspected without a verdict at the last update, so that each suspicion causes one event.
     */
    private Set<String> suspected = Set.of();

    private long epoch;

    /** Continues with the cases that the group's status has stored. */
    public OpenFailureCases(Collection<Case> stored) {
        stored.stream().limit(Case.MAX_OPEN).forEach(c -> open.put(c.uid(), c));
    }

    public List<Case> open() {
        return List.copyOf(open.values());
    }

    public boolean isOpen(String uid) {
        return open.containsKey(uid);
    }

    /**
     * Removes the current epoch's cases about these members, because their verdicts came from members that turned out
     * to be cut off themselves. The two sides of a network partition report each other as failed, and the reports of
     * the smaller side may arrive first.
     */
    public void discredit(long currentEpoch, Set<String> subjects) {
        open.values().removeIf(c -> c.epoch() == currentEpoch && subjects.contains(c.uid()));
    }

    /**
     * Opens and closes cases, and returns the resulting events.
     *
     * @param suspicions those of the current epoch; older evidence does not count
     * @param back members that take part in the current epoch, if that is running
     */
    public List<HealthEvent> update(
            long currentEpoch,
            List<Suspicion> suspicions,
            Set<String> back,
            Map<String, PodFact> pods,
            long nowNanos,
            Instant now) {
        epoch = currentEpoch;
        List<HealthEvent> events = new ArrayList<>();
        Set<String> failed = new HashSet<>();
        Set<String> nowSuspected = new HashSet<>();
        Set<String> underSuspicion = suspicions.stream().map(Suspicion::uid).collect(Collectors.toSet());
        for (Suspicion suspicion : suspicions) {
            PodFact pod = pods.get(suspicion.uid());
            if (pod == null || !pod.live()) {
                continue;
            }
            if (suspicion.hasVerdict()) {
                failed.add(suspicion.uid());
                open(suspicion, pod, underSuspicion, pods, nowNanos, now).ifPresent(events::add);
            } else if (nowSuspected.add(suspicion.uid()) && !suspected.contains(suspicion.uid())) {
                events.add(new HealthEvent.Suspected(pod.name()));
            }
        }
        suspected = nowSuspected;
        for (Case existing : open()) {
            PodFact pod = pods.get(existing.uid());
            boolean gone = pod == null || !pod.live();
            boolean returned = back.contains(existing.uid()) && !failed.contains(existing.uid());
            if (gone || returned) {
                open.remove(existing.uid());
            }
            if (returned && !gone) {
                events.add(new HealthEvent.Recovered(existing));
            }
        }
        return events;
    }

    private Optional<HealthEvent> open(
            Suspicion suspicion,
            PodFact pod,
            Set<String> underSuspicion,
            Map<String, PodFact> pods,
            long nowNanos,
            Instant now) {
        Case existing = open.get(suspicion.uid());
        List<Vote> voters = voters(suspicion, pods, underSuspicion);
        if (existing != null && existing.epoch() == epoch) {
            // The reports of one verdict arrive one after the other, so a case takes further votes until its epoch
            // ends. It is uncorroborated, and so too weak for a repair, until two members that are not suspected
            // themselves have voted for it.
            boolean uncorroborated = existing.uncorroborated() && suspicion.uncorroborated();
            open.put(suspicion.uid(), existing.with(uncorroborated, voters));
        }
        if (existing != null || open.size() >= Case.MAX_OPEN) {
            return Optional.empty();
        }
        Case opened = new Case(
                suspicion.uid(),
                pod.name(),
                pod.node(),
                suspicion.word(),
                suspicion.votes(),
                suspicion.observers(),
                suspicion.levelMilli(),
                epoch,
                nowNanos,
                now,
                suspicion.uncorroborated(),
                voters);
        open.put(suspicion.uid(), opened);
        return Optional.of(new HealthEvent.Failed(opened));
    }

    /**
     * Returns the votes against a member. A vote is listed but marked as not counting when the fault may be the voter's
     * own: the voter is suspected too.
     */
    private static List<Vote> voters(Suspicion suspicion, Map<String, PodFact> pods, Set<String> underSuspicion) {
        return suspicion.standing().stream()
                .flatMap(evidence -> Optional.ofNullable(pods.get(evidence.getObserver())).stream()
                        .map(observer -> new Vote(
                                observer.uid(),
                                observer.node(),
                                observer.zone(),
                                !underSuspicion.contains(observer.uid()))))
                .limit(MAX_VOTERS)
                .toList();
    }
}
