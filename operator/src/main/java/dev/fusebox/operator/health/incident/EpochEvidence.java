package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.incident.PodLoss.Kind;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.suspicion.Suspicion;
import dev.fusebox.operator.health.suspicion.SuspicionAggregator;
import dev.fusebox.proto.v1.Cause;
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
 * Collects everything that the operator learns about the failures in one epoch. From this evidence, {@link Explanation}
 * derives why the epoch ended. Each agent reports the burn.
 *
 * <p>Reports arrive in any order, some of them after their pods are gone, so this class keeps its own copy of the
 * members' names and addresses. Pods are identified by their UIDs. Not thread-safe; time is an argument.
 */
final class EpochEvidence {
    /**
     * When a member's report of the burn is dated this much later than its peer's, the member is taken to have been out
     * of contact in between.
     */
    private static final long LATE_BURN_NANOS = 5_000_000_000L;

    final Map<String, CauseRule.Member> members = new HashMap<>();
    /** The names and nodes of the members, and of other pods that a burn or a report is about. */
    final Map<String, IncidentDetails.Member> names = new HashMap<>();

    /** By pod, the report that its command has failed. */
    final Map<String, CommandReport> reports = new HashMap<>();
    /**
     * The members that their peers have declared failed, for example as unreachable. Such a conclusion is a verdict.
     */
    final Map<String, PodLoss> verdicts = new HashMap<>();
    /** The members whose pods were deleted, evicted or have failed, in the order in which the operator saw it. */
    final Map<String, PodLoss> endedPods = new LinkedHashMap<>();
    /**
     * Each member's report of the burn. Reports that arrive after the next epoch has begun are left out, because their
     * senders were out of contact, and would distort the times at which the surviving members learnt of the burn.
     */
    final Map<String, ReceivedBurn> burns = new HashMap<>();
    /**
     * How contact with an unreachable member failed, such as by refused connections: by member, then by the peer that
     * saw it.
     */
    final Map<String, Map<String, LostContact.Symptom>> symptoms = new HashMap<>();

    final EpochVotes votes = new EpochVotes();

    /** The members that have reported that they were cut off from their peers. */
    final Set<String> isolated = new HashSet<>();
    /** The members of a pair that have both reached the operator, but not each other; otherwise empty. */
    List<String> linkEnds = List.of();
    /** The times of the job's current hang, for the timeline of the failure in the status. */
    Optional<Hang> hang = Optional.empty();
    /** The latest hang for which the agents have named the members that the job waited for. */
    Optional<CauseRule.NamedHang> namedHang = Optional.empty();

    /** By member, the kubelet's description of the first container that ended around the burn, for display. */
    final Map<String, String> containerEnds = new HashMap<>();

    /** By member, and then by the kubelet's description of a container's end, when the operator first saw that end. */
    private final Map<String, Map<String, Long>> endsSeenNanos = new HashMap<>();

    /** The first pod that began to terminate before the burn, although the job needed it. */
    Optional<String> firstToLeave = Optional.empty();

    /**
     * Whether the program has begun to count its training steps anew, as in another stage of its work. The steps of
     * this epoch then cannot be compared with earlier ones to tell whether the job has got further.
     */
    boolean newStage;

    private long lastStep;

    /** Whether evidence has arrived since the epoch's end was last explained. */
    boolean changed = true;
    /** The members whose pods have finished successfully. */
    private final Set<String> completed = new HashSet<>();

    /** When a hung job last made progress, and when the operator learnt of the hang. */
    record Hang(long progressNanos, long reportedNanos) {}

    void add(CommandReport report) {
        reports.put(report.uid(), report);
        changed = true;
    }

    /** Keeps the pod's name and node, and also its address if it is a {@code member} of the epoch. */
    void add(PodFact pod, boolean member) {
        if (member && !members.containsKey(pod.uid())) {
            members.put(pod.uid(), new CauseRule.Member(pod.uid(), pod.name(), pod.address()));
        }
        names.computeIfAbsent(pod.uid(), uid -> new IncidentDetails.Member(pod.name(), pod.node()));
    }

    /**
     * Adds a member's report of the burn. A report that is not {@code inTime} came too late for {@link #burns}. It is
     * still used to learn that its sender was cut off, which a member can say only once it is back.
     */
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

    /**
     * Follows the job's steps and hangs. A hang's times are kept in case the hang ends the epoch, and are dropped when
     * the job makes progress again before any burn.
     */
    void add(ProgressReport report, long nowNanos) {
        followNamedHang(report, nowNanos);
        if (report.hasStep()) {
            // Members may be a few steps apart, so only a drop to under half of the last step counts as a new stage.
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

    /**
     * Starts a new {@link #namedHang} when a report names hung members, unless the ongoing one names the same. When a
     * report shows that no member hangs, notes the end of the ongoing one.
     */
    private void followNamedHang(ProgressReport report, long nowNanos) {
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
            // The other states say only that some member cannot measure its pod's traffic, which does not show that the
            // hang has ended.
            default -> {}
        }
    }

    /**
     * Adds to {@link #containerEnds} the member's first container whose end was seen at {@code sinceNanos} or later.
     */
    void addContainerEnd(String uid, long sinceNanos) {
        endsSeenNanos.getOrDefault(uid, Map.of()).entrySet().stream()
                .filter(end -> end.getValue() >= sinceNanos)
                .findFirst()
                .ifPresent(end -> containerEnds.putIfAbsent(uid, end.getKey()));
    }

    /**
     * Notes when each end of a container is first seen. Ends that a pod already shows when it becomes a member get the
     * earliest possible time, because they belong to an earlier epoch.
     */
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

    /** Compares the members with the pods that exist now, and records those that have gone, failed or completed. */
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

    /**
     * Adds the peers' verdicts about members, and removes those that came from peers which turned out to be cut off
     * themselves.
     */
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

    /** A member that is cut from its peers accuses them too, and may be heard first. So the latest finding counts. */
    void addBrokenLink(List<String> ends) {
        changed |= !linkEnds.equals(ends);
        linkEnds = ends;
    }

    /** Returns whether the member has reported the burn, or a failure of its command. */
    boolean hasReported(String uid) {
        return burns.containsKey(uid) || reports.containsKey(uid);
    }

    /** Returns whether the member became unreachable clearly after a peer's signal had notified it of the burn. */
    boolean cameAfterBurn(PodLoss loss) {
        return loss.verdict() == VerdictKind.UNREACHABLE
                && burns.get(loss.uid()) instanceof ReceivedBurn burn
                && burn.report().getCause().getKind() == Cause.Kind.SIGNAL
                && !burn.report().getCause().getOrigin().equals(loss.uid())
                && burn.notifiedNanos()
                        .filter(at -> loss.seenNanos() - at > CauseRule.SIMULTANEOUS_NANOS)
                        .isPresent();
    }

    /**
     * Returns whether {@code other}, rather than {@code member}, seems to have lost its network. That is so when
     * {@code member} has reported the burn while it was connected to the operator, and {@code other} has reported it
     * much later, only on reconnecting, or not at all. When {@code other} has not reported it, any report of
     * {@code member} is enough.
     */
    boolean reportedBurnWellBefore(String member, String other) {
        ReceivedBurn first = burns.get(member);
        ReceivedBurn second = burns.get(other);
        if (first == null || second == null) {
            return first != null;
        }
        long lagNanos = first.notifiedNanos()
                .flatMap(earlier -> second.notifiedNanos().map(later -> later - earlier))
                .orElse(0L);
        return !first.inHello() && (second.inHello() || lagNanos > LATE_BURN_NANOS);
    }

    /**
     * Returns whether the pods of all members with work left were deleted, none was evicted or has failed, and the
     * peers have declared no member failed. That suggests a stop of the whole job.
     */
    boolean allWereDeleted() {
        return !endedPods.isEmpty()
                && verdicts.isEmpty()
                && endedPods.size() + completed.size() == members.size()
                && endedPods.values().stream().allMatch(loss -> loss.kind() == Kind.DELETED);
    }
}
