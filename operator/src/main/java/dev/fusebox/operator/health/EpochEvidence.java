package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Collects what is known of the failures in one epoch, in any order. It remembers the members, because their pods may
 * be gone when the last report arrives. Not thread-safe; time is an argument.
 */
final class EpochEvidence {
    static final String DECLARED_FAILED = "it was declared failed";

    private static final String APPLICATION_FAILED = "ApplicationFailed";
    private static final String DELETED = "its pod was deleted";

    private final Map<String, CauseRule.Member> members = new HashMap<>();
    private final Map<String, IncidentDetails.Member> names = new HashMap<>();
    private final Map<String, CommandReport> reports = new HashMap<>();
    private final Map<String, PodLoss> verdicts = new HashMap<>();
    private final Map<String, PodLoss> endedPods = new LinkedHashMap<>();
    private final Set<String> completed = new HashSet<>();
    private boolean changed;

    void add(CommandReport report) {
        reports.put(report.uid(), report);
        changed = true;
    }

    void addMembers(Set<String> uids, Map<String, PodFact> pods) {
        for (String uid : uids) {
            PodFact pod = pods.get(uid);
            if (pod != null && !members.containsKey(uid)) {
                members.put(uid, new CauseRule.Member(uid, pod.name(), pod.address()));
                names.put(uid, new IncidentDetails.Member(pod.name(), pod.node()));
            }
        }
    }

    /** Returns the name and node of a member, and remembers them for when its pod is gone. */
    Optional<IncidentDetails.Member> name(String uid, Map<String, PodFact> pods) {
        PodFact pod = pods.get(uid);
        if (pod != null) {
            names.putIfAbsent(uid, new IncidentDetails.Member(pod.name(), pod.node()));
        }
        return Optional.ofNullable(names.get(uid));
    }

    void addEndedPods(Map<String, PodFact> pods, long nowNanos) {
        members.forEach((uid, member) -> {
            PodFact pod = pods.get(uid);
            if ((pod != null && pod.live()) || endedPods.containsKey(uid) || completed.contains(uid)) {
                return;
            }
            if (pod == null || pod.ending()) {
                String how = pod != null && pod.evicted() ? "its pod was evicted" : DELETED;
                endedPods.put(uid, new PodLoss(uid, member.name(), "Left", how, false, nowNanos));
            } else if (!pod.failure().isEmpty()) {
                String how = "its pod failed: " + pod.failure();
                endedPods.put(uid, new PodLoss(uid, member.name(), "Reported", how, false, nowNanos));
            } else {
                completed.add(uid);
            }
            changed = true;
        });
    }

    void addVerdicts(SuspicionAggregator suspicions, long nowNanos) {
        changed |= verdicts.keySet().removeAll(suspicions.discredited());
        for (Suspicion one : suspicions.all()) {
            CauseRule.Member member = members.get(one.uid());
            if (member != null && one.hasVerdict() && !verdicts.containsKey(one.uid())) {
                verdicts.put(
                        one.uid(),
                        new PodLoss(one.uid(), member.name(), one.verdict(), DECLARED_FAILED, true, nowNanos));
                changed = true;
            }
        }
    }

    /** Returns the UID of the member whose pod ended first. */
    Optional<String> firstEndedPod() {
        return endedPods.keySet().stream().findFirst();
    }

    /** Returns whether the pods of all members with work left were deleted, and none was evicted or has failed. */
    boolean allWereDeleted() {
        return !endedPods.isEmpty()
                && verdicts.isEmpty()
                && endedPods.size() + completed.size() == members.size()
                && endedPods.values().stream().allMatch(loss -> loss.detail().equals(DELETED));
    }

    /** Returns the cause if a command has burnt the fuse, and there is new evidence since the last call. */
    Optional<Finding> findingIfChanged(Incident burn) {
        // The replacement of a deleted pod may burn the fuse before a victim of the deletion has ended.
        boolean byJoin = burn.isByJoin() && !reports.isEmpty();
        if (!changed || !(byJoin || isBurntByCommand(burn))) {
            return Optional.empty();
        }
        changed = false;
        Map<String, PodLoss> losses = verdicts.values().stream()
                .filter(verdict -> !followsFromOwnReport(verdict))
                .collect(Collectors.toMap(PodLoss::uid, verdict -> verdict, (one, other) -> one, HashMap::new));
        losses.putAll(endedPods);
        return Optional.of(CauseRule.find(
                        List.copyOf(reports.values()), List.copyOf(losses.values()), List.copyOf(members.values())))
                .filter(found -> !byJoin || found.error().isEmpty());
    }

    /** A program's own lifeline closes before its supervisor can burn the fuse. Any other verdict names its cause. */
    private boolean isBurntByCommand(Incident burn) {
        if (burn.cause().startsWith(APPLICATION_FAILED)) {
            return burn.subjects().stream()
                    .map(reports::get)
                    .anyMatch(report -> report != null && !report.isOnlyPrinted());
        }
        return (burn.cause().startsWith("Signal") || burn.subjects().isEmpty())
                && reports.values().stream().anyMatch(report -> report.failure().getBurntFuse());
    }

    /** A supervisor that gives up closes its lifeline, and its pod ends. */
    private boolean followsFromOwnReport(PodLoss verdict) {
        CommandReport report = reports.get(verdict.uid());
        return report != null && (report.isFatal() || verdict.kind().equals(APPLICATION_FAILED));
    }
}
