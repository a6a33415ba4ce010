package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.job.barrier.AwaitedPod;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.health.suspicion.MissingMember;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Tells the user what a group is waiting for before it can run, with a reason for each awaited pod. The text goes into
 * the group's status. A group waits both before an epoch begins and while its members connect.
 *
 * <p>Waiting is no failure. When it takes long, this class also produces an event that names the pods. When it looks
 * like a deadlock that only a person can end, it produces a stall, the reason for the group's condition Stalled. Not
 * thread-safe; time is an argument.
 */
public final class WaitReason {
    /** An epoch's members normally connect within this time, so no member is named as late before it has passed. */
    private static final long QUIET_NANOS = 2_000_000_000L;

    /** How long a workload's first pod may stay unready, with the others not created, before the group is stalled. */
    private static final long HELD_UP_NANOS = 300_000_000_000L;

    private static final String NOT_CREATED =
            "not created yet; if that lasts, compare minMembers with the workload's size, or look for FailedCreate events";
    private static final String NONE_SELECTED =
            "no pod matches the selector; compare it with the pods' labels, or look for FailedCreate events";

    private final AbsenceReason absence;
    private String what = "";
    /** The reasons of the members that {@link #what} names. */
    private Set<String> reasons = Set.of();

    /** The reasons at the last call of {@link #event}, which have been the same since {@link #lastingSinceNanos}. */
    private Set<String> lastingReasons = Set.of();

    private long lastingSinceNanos;
    /** The reasons that an event has named during this wait. */
    private final Set<String> announcedReasons = new HashSet<>();

    private final Since namedSince = new Since();
    /** The suspected deadlock, which becomes the {@link #stall} once the wait has lasted. */
    private Optional<RemediationView.Stall> heldUp = Optional.empty();

    private Optional<RemediationView.Stall> stall = Optional.empty();
    private long formingSinceNanos;

    WaitReason(AbsenceReason absence, long nowNanos) {
        this.absence = absence;
        formingSinceNanos = nowNanos;
    }

    /** Returns the text that completes "the group waits for"; empty if the group is not waiting. */
    public String what() {
        return what;
    }

    /** Sets a reason that names no members. An empty text means that the group is not waiting. */
    void on(String something) {
        what = something;
        reasons = Set.of();
    }

    /** Records that the group waits for a person after a failure, under {@code reform: Manual}. */
    void onResume() {
        on("a person, because reform is Manual. To begin the next epoch, give the annotation " + GroupSpec.RESUME
                + " a new value");
    }

    /**
     * Returns the given pods. While an epoch runs (is intact), each pod that takes no part in it gets a diagnosis that
     * tells the user why.
     */
    public List<PodFact> diagnosed(List<PodFact> selected, Fuse fuse, EpochReports reports) {
        return fuse == Fuse.INTACT ? absence.diagnosed(selected, reports) : selected;
    }

    /** Records that an epoch begins to form. */
    void forms(long nowNanos) {
        formingSinceNanos = nowNanos;
    }

    /**
     * Records that no epoch can begin, because too few pods are ready, or because pods have yet to end the job's old
     * processes or to get ready for new ones. The second wait is called the barrier.
     *
     * @param selected the existing pods
     * @param hasRun whether the group has had an epoch, so that a pod which it lacks has been lost
     */
    void onPods(List<PodFact> selected, int minMembers, NextEpoch next, boolean hasRun) {
        Set<String> ready = next.readyUids();
        Set<String> atBarrier = next.awaited().stream().map(AwaitedPod::name).collect(Collectors.toSet());
        List<PodFact> absent = selected.stream()
                .filter(pod -> !ready.contains(pod.uid()) && !atBarrier.contains(pod.name()))
                .toList();
        Map<String, List<String>> names = new LinkedHashMap<>(AwaitedPod.byReason(next.awaited()));
        // A pod that the barrier waits for is not counted as lacking, because it will become ready or be replaced.
        int uncreated = Math.max(0, minMembers - ready.size() - atBarrier.size() - absent.size());
        if (ready.size() + atBarrier.size() < minMembers) {
            names.putAll(byReason(absent, pod -> absence.fromNextEpoch(pod, next.eligibility())));
        }
        if (uncreated > 0) {
            names.put(
                    whyUncreated(selected, hasRun), List.of(uncreated + (uncreated == 1 ? " more pod" : " more pods")));
        }
        if (!atBarrier.isEmpty()) {
            on("", names);
            return;
        }
        on(count(absent.size() + uncreated, selected.size() + uncreated), names);
        // When pods have yet to be created while a running one is not Ready, its controller may be waiting for it.
        heldUp = selected.stream()
                .filter(pod -> uncreated > 0 && pod.owner().present())
                .filter(pod -> pod.running() && pod.ready() == ConditionStatus.FALSE)
                .findFirst()
                .map(WaitReason::oneByOne);
    }

    private static String whyUncreated(List<PodFact> selected, boolean hasRun) {
        if (selected.isEmpty()) {
            return NONE_SELECTED;
        }
        return selected.stream()
                .map(pod -> pod.command().rules().newPod())
                .filter(rules -> hasRun && rules.delaySeconds() > 0)
                .max(Comparator.comparingLong(NewPodRules::delaySeconds))
                .map(rules -> "not created yet; the Job's back-off delays a new pod by " + rules.delaySeconds() + " s"
                        + (rules.sharesDelay() ? ", or by up to 10 minutes after several lost pods" : "")
                        + "; if it takes longer, look for FailedCreate events")
                .orElse(NOT_CREATED);
    }

    /**
     * Describes the deadlock in which a controller creates further pods only once the first is Ready, while the first
     * pod waits for the rest of its group.
     */
    private static RemediationView.Stall oneByOne(PodFact first) {
        String remedy = switch (first.owner().kind()) {
            case "StatefulSet" -> "recreate the StatefulSet with podManagementPolicy Parallel";
            case "LeaderWorkerSet" -> "set startupPolicy to LeaderCreated instead of LeaderReady";
            case "JobSet" -> "remove dependsOn and the startupPolicy InOrder between the group's jobs";
            default -> "let it create all pods at once";
        };
        return new RemediationView.Stall(
                RemediationView.Stall.Kind.MEMBERS_CANNOT_START,
                first.owner().kind() + " " + first.owner().name() + " seems to start its pods one by one, and "
                        + first.name()
                        + " is not Ready. If that pod waits for the group, this is a deadlock: " + remedy
                        + ". Otherwise check its events, and that it has as many pods as minMembers.");
    }

    /**
     * Records that an epoch has begun, and waits for the members with which it began to acknowledge it and connect to
     * each other.
     *
     * @param silent UIDs of the members that have not reported the epoch
     * @param missing the members that have never answered their peers
     * @param members the number of the epoch's members
     */
    public void onFirstMembers(
            EpochReports reports,
            List<PodFact> selected,
            Collection<String> silent,
            List<MissingMember> missing,
            int members,
            long nowNanos) {
        Set<String> absent = new HashSet<>(silent);
        missing.forEach(one -> absent.add(one.uid()));
        if (absent.isEmpty() || nowNanos - formingSinceNanos < QUIET_NANOS) {
            on("members to acknowledge epoch " + reports.epoch());
            return;
        }
        List<PodFact> pods =
                selected.stream().filter(pod -> absent.contains(pod.uid())).toList();
        Set<String> unconnected = missing.stream()
                .filter(MissingMember::unconnected)
                .map(MissingMember::uid)
                .collect(Collectors.toSet());
        on(count(pods.size(), members), byReason(pods, pod -> {
            if (silent.contains(pod.uid())) {
                return absence.fromEpoch(pod, reports.group());
            }
            return unconnected.contains(pod.uid())
                    ? "its agent has the epoch, but its peers cannot connect to it"
                    : "its agent has the epoch, but has not answered its peers";
        }));
        if (missing.stream().anyMatch(one -> one.unconnected() || one.refused())) {
            what += ": " + MissingMember.text(missing, selected);
        }
    }

    private static String count(int absent, int of) {
        return absent + " of " + of + " members: ";
    }

    private static Map<String, List<String>> byReason(List<PodFact> pods, Function<PodFact, String> reason) {
        return pods.stream()
                .collect(Collectors.groupingBy(
                        reason, LinkedHashMap::new, Collectors.mapping(PodFact::name, Collectors.toList())));
    }

    private void on(String prefix, Map<String, List<String>> namesByReason) {
        what = namesByReason.entrySet().stream()
                .map(same -> NameList.of(same.getValue()) + " (" + same.getKey() + ")")
                .collect(Collectors.joining(" and ", prefix, ""));
        reasons = Set.copyOf(namesByReason.keySet());
        heldUp = Optional.empty();
    }

    /** Returns the stall, if only a person can end the wait. */
    public Optional<RemediationView.Stall> stall() {
        return stall;
    }

    /**
     * Returns an event when the group has waited {@code graceNanos} for named members. A further event of the same wait
     * needs a new reason that has lasted as long.
     */
    public Optional<HealthEvent> event(long graceNanos, long nowNanos) {
        namedSince.update(!reasons.isEmpty(), nowNanos);
        if (reasons.isEmpty()) {
            stall = Optional.empty();
            announcedReasons.clear();
            return Optional.empty();
        }
        long namedNanos = namedSince.length(nowNanos).toNanos();
        stall = heldUp.filter(held -> namedNanos >= HELD_UP_NANOS);
        if (!reasons.equals(lastingReasons)) {
            lastingReasons = reasons;
            lastingSinceNanos = nowNanos;
        }
        long waitedNanos = announcedReasons.isEmpty() ? namedNanos : nowNanos - lastingSinceNanos;
        if (waitedNanos < graceNanos || !announcedReasons.addAll(reasons)) {
            return Optional.empty();
        }
        return Optional.of(new HealthEvent.Waits(what));
    }
}
