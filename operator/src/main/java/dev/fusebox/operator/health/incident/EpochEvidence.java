package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.incident.PodLoss.Kind;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.operator.roster.PodDiagnosis;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects what is known of the failures in one epoch, in any order, by the UIDs of the pods. It remembers the members,
 * because their pods may be gone when the last report arrives. Not thread-safe; time is an argument.
 */
final class EpochEvidence {
    final Map<String, CauseRule.Member> members = new HashMap<>();
    /** The members, and the other pods that a burn or report is about. */
    final Map<String, IncidentDetails.Member> names = new HashMap<>();

    final Map<String, CommandReport> reports = new HashMap<>();
    final Map<String, PodLoss> verdicts = new HashMap<>();
    final Map<String, PodLoss> endedPods = new LinkedHashMap<>();
    /** The reports of the burn until the next epoch began. A member that reports later was no survivor. */
    final Map<String, ReceivedBurn> burns = new HashMap<>();
    /** What each observer saw of an unreachable subject, by subject. */
    final Map<String, Map<String, LostContact.Symptom>> symptoms = new HashMap<>();

    final EpochVotes votes = new EpochVotes();

    final Set<String> isolated = new HashSet<>();
    Optional<Hang> hang = Optional.empty();
    Optional<CauseRule.NamedHang> namedHang = Optional.empty();

    /** What the kubelet says about the first container of each member that has ended with the epoch, for display. */
    final Map<String, String> containerEnds = new HashMap<>();

    /** By member, when the kubelet first told of each end of a container. */
    private final Map<String, Map<String, Long>> endsSeenNanos = new HashMap<>();

    /** The first rank that began to leave before the burn, although the job needed it. */
    Optional<String> firstToLeave = Optional.empty();

    /** Whether the reported steps have begun anew. */
    boolean newStage;

    private long lastStep;

    boolean changed = true;
    private final Set<String> completed = new HashSet<>();

    record Hang(long progressNanos, long reportedNanos) {}

    void add(CommandReport report) {
        reports.put(report.uid(), report);
        changed = true;
    }

    void add(PodFact pod, boolean member) {
        if (member && !members.containsKey(pod.uid())) {
            members.put(pod.uid(), new CauseRule.Member(pod.uid(), pod.name(), pod.address()));
        }
        names.computeIfAbsent(pod.uid(), uid -> new IncidentDetails.Member(pod.name(), pod.node()));
    }

    void add(String uid, ReceivedBurn burn, boolean inTime) {
        changed |= inTime && burns.putIfAbsent(uid, burn) == null;
        changed |= burn.isByIsolationOf(uid) && isolated.add(uid);
    }

    void add(String observer, MemberReport report) {
        if (report.getSymptom() != LostContact.Symptom.SYMPTOM_UNSPECIFIED) {
            Map<String, LostContact.Symptom> seen = symptoms.computeIfAbsent(report.getSubject(), s -> new HashMap<>());
            changed |= seen.putIfAbsent(observer, report.getSymptom()) == null;
        }
    }

    /** Remembers when a hang began and was reported, in case it burns the fuse. */
    void add(ProgressReport report, long nowNanos) {
        addNames(report, nowNanos);
        if (report.hasStep()) {
            // Members may be a few steps apart.
            newStage |= report.getStep() < lastStep / 2;
            lastStep = report.getStep();
        }
        if (report.getHangMilliseconds() > 0) {
            hang = hang.or(() -> ReportedValues.before(nowNanos, report.getHangMilliseconds())
                    .map(progressNanos -> new Hang(progressNanos, nowNanos)));
            changed = true;
        } else if (burns.isEmpty()
                && (report.getState() == ProgressReport.State.PROGRESSING
                        || report.getState() == ProgressReport.State.LEARNING)) {
            hang = Optional.empty();
        }
    }

    private void addNames(ProgressReport report, long nowNanos) {
        Optional<CauseRule.NamedHang> open =
                namedHang.filter(known -> known.untilNanos().isEmpty());
        List<String> hung = report.getHungMembersList().stream()
                .filter(members::containsKey)
                .toList();
        switch (report.getState()) {
            case MEMBER_HANGS -> {
                if (!hung.isEmpty()
                        && open.filter(known -> known.uids().equals(hung)).isEmpty()) {
                    namedHang =
                            Optional.of(new CauseRule.NamedHang(hung, report.getBecause(), nowNanos, Optional.empty()));
                }
            }
            case NO_TRAFFIC, LEARNING, PROGRESSING, NO_MEMBER_NAMED ->
                open.ifPresent(known -> namedHang = Optional.of(new CauseRule.NamedHang(
                        known.uids(), known.because(), known.fromNanos(), Optional.of(nowNanos))));
            // Any member may say that it cannot read connections.
            default -> {}
        }
    }

    /** Takes the first container of the member whose end became known at that time or later. */
    void addContainerEnd(String uid, long sinceNanos) {
        endsSeenNanos.getOrDefault(uid, Map.of()).entrySet().stream()
                .filter(end -> end.getValue() >= sinceNanos)
                .findFirst()
                .ifPresent(end -> containerEnds.putIfAbsent(uid, end.getKey()));
    }

    /** The ends that a pod shows when it becomes a member belong to an earlier epoch. */
    private void observeContainers(PodFact pod, long nowNanos) {
        Map<String, Long> before = endsSeenNanos.get(pod.uid());
        Map<String, Long> ends = new LinkedHashMap<>();
        for (PodDiagnosis end : pod.diagnoses()) {
            if (end.kind() == PodDiagnosis.Kind.CONTAINER_ENDED) {
                ends.put(end.text(), before == null ? Long.MIN_VALUE : before.getOrDefault(end.text(), nowNanos));
            }
        }
        endsSeenNanos.put(pod.uid(), ends);
    }

    void addEndedPods(Map<String, PodFact> pods, long nowNanos) {
        members.forEach((uid, member) -> {
            PodFact pod = pods.get(uid);
            if (pod != null && !pod.ending()) {
                observeContainers(pod, nowNanos);
            }
            if ((pod != null && pod.live()) || endedPods.containsKey(uid) || completed.contains(uid)) {
                return;
            }
            if (pod == null || pod.ending()) {
                Kind kind = pod != null && pod.evicted() ? Kind.EVICTED : Kind.DELETED;
                endedPods.put(uid, new PodLoss(uid, member.name(), kind, VerdictKind.LEFT, "", nowNanos));
            } else if (!pod.failure().isEmpty()) {
                endedPods.put(
                        uid, new PodLoss(uid, pod.name(), Kind.FAILED, VerdictKind.REPORTED, pod.failure(), nowNanos));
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
            if (member != null && one.hasVerdict()) {
                PodLoss loss = new PodLoss(one.uid(), member.name(), Kind.DECLARED_FAILED, one.verdict(), "", nowNanos);
                changed |= verdicts.putIfAbsent(one.uid(), loss) == null;
            }
        }
    }

    /** Returns whether the member has reported the burn, or a failure of its command. */
    boolean hasHeard(String uid) {
        return burns.containsKey(uid) || reports.containsKey(uid);
    }

    /** Returns whether the member has reported the burn, and the other has not, or only when it was back. */
    boolean heardOnly(String member, String other) {
        ReceivedBurn first = burns.get(member);
        ReceivedBurn second = burns.get(other);
        if (first == null || second == null) {
            return first != null;
        }
        long lagNanos = first.notifiedNanos()
                .flatMap(earlier -> second.notifiedNanos().map(later -> later - earlier))
                .orElse(0L);
        return !first.inHello() && (second.inHello() || lagNanos > CauseRule.LATE_NANOS);
    }

    /** Returns whether the pods of all members with work left were deleted, and none was evicted or has failed. */
    boolean allWereDeleted() {
        return !endedPods.isEmpty()
                && verdicts.isEmpty()
                && endedPods.size() + completed.size() == members.size()
                && endedPods.values().stream().allMatch(loss -> loss.kind() == Kind.DELETED);
    }
}
