package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictBatcher;
import dev.fusebox.core.cut.VerdictInput;
import dev.fusebox.core.cut.VerdictInput.Reports;
import dev.fusebox.core.cut.VerdictInput.Tally;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.cut.VerdictTable.Ruling;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.member.peer.SubjectMonitor.Reachability;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Applies the verdict table to the members of one epoch and stores the verdicts. The caller burns the fuse. Not
 * thread-safe.
 */
final class VerdictEvaluator {
    /**
     * After this many failed rounds an observer ignores vouches, if more than one vote counts. A lone voter probably
     * has a bad link itself.
     */
    private static final int FAILED_ROUNDS_VOID_VOUCHES = 5;

    private final GroupEpoch groupEpoch;
    private final MembershipView members;
    private final FlapDamping flapDamping;
    private final EffectCollector out;
    private final Map<MemberId, Suspicion> suspicions = new TreeMap<>();

    /** The verdicts about members that left. Kept apart, so that an evaluation does not visit up to 1000 of them. */
    private final Map<MemberId, Verdict> left = new HashMap<>();

    private final VerdictBatcher together = new VerdictBatcher();
    private List<MemberId> recovered = new ArrayList<>();

    /** The evaluating member's state at the time of an evaluation. */
    record EvaluationContext(
            boolean evaluatorSilent,
            MemberId evaluator,
            Optional<String> selfReport,
            Map<MemberId, String> reported,
            Map<MemberId, SubjectMonitor> monitors,
            boolean cutOff,
            long nowNanos) {}

    VerdictEvaluator(GroupEpoch groupEpoch, MembershipView members, FlapDamping flapDamping, EffectCollector out) {
        this.groupEpoch = groupEpoch;
        this.members = members;
        this.flapDamping = flapDamping;
        this.out = out;
    }

    // ---- queries ----

    /** Returns the suspicion of the subject, creating it if needed. */
    Suspicion of(MemberId subject) {
        return suspicions.computeIfAbsent(
                subject, s -> new Suspicion(s, new VoteCount(0, quorum(s), Set.of(), Set.of())));
    }

    Optional<Suspicion> find(MemberId subject) {
        return Optional.ofNullable(suspicions.get(subject));
    }

    Collection<Suspicion> all() {
        return suspicions.values();
    }

    Optional<Verdict> verdict(MemberId subject) {
        return find(subject).flatMap(Suspicion::verdict).or(() -> Optional.ofNullable(left.get(subject)));
    }

    boolean isUnreachable(MemberId subject) {
        return verdict(subject).filter(v -> v.kind() == VerdictKind.UNREACHABLE).isPresent();
    }

    /**
     * Returns whether the subject's reachability is still judged: it has no verdict, or only one about its application or
     * pod in an epoch that goes on.
     */
    boolean isWatched(MemberId subject) {
        return verdict(subject)
                .map(v -> !members.isBurnt()
                        && (v.kind() == VerdictKind.APPLICATION_FAILED || v.kind() == VerdictKind.REPORTED))
                .orElse(true);
    }

    /** Returns the members that are declared unreachable. */
    Set<MemberId> unreachable() {
        return suspicions.keySet().stream().filter(this::isUnreachable).collect(Collectors.toSet());
    }

    /** Forgets members that are no longer in the roster. */
    void revised() {
        suspicions.keySet().removeIf(member -> !members.contains(member));
        left.keySet().removeIf(member -> !members.contains(member));
    }

    /** Lets the suspicion timeout of silent subjects count from that time. A refusal or a stall keeps its time. */
    void countSilenceFrom(long earliestNanos, Map<MemberId, SubjectMonitor> monitors) {
        monitors.forEach((subject, monitor) -> {
            if (monitor.cause() == SubjectMonitor.Cause.UNKNOWN || monitor.cause() == SubjectMonitor.Cause.BAD_LINK) {
                find(subject).ifPresent(suspicion -> suspicion.countFrom(earliestNanos));
            }
        });
    }

    private Quorum quorum(MemberId subject) {
        return Quorum.of(members.observersOf(subject), members.nodes());
    }

    // ---- evaluation ----

    /**
     * Evaluates all suspicions.
     *
     * @return the new verdicts, with which the caller burns the fuse
     */
    List<Verdict> judge(EvaluationContext context, EarliestDeadline next) {
        List<Verdict> fresh = new ArrayList<>();
        if (!suspicions.isEmpty()) {
            Set<MemberId> unreachable = unreachable();
            for (Suspicion suspicion : List.copyOf(suspicions.values())) {
                judge(suspicion, unreachable, context, next).ifPresent(fresh::add);
            }
            suspicions.values().removeIf(s -> s.isOver(context.nowNanos));
        }
        together.poll(context.nowNanos)
                .ifPresent(set -> out.publish(new Notice.MembersReported(groupEpoch, List.copyOf(set))));
        next.at(together.nextDeadlineNanos());
        return fresh;
    }

    /** Evaluates these members alone, and returns the new verdicts. */
    List<Verdict> judgeOnly(Set<MemberId> subjects, EvaluationContext context) {
        Set<MemberId> unreachable = unreachable();
        return subjects.stream()
                .filter(this::isWatched)
                .flatMap(subject -> judge(of(subject), unreachable, context, new EarliestDeadline()).stream())
                .toList();
    }

    private Optional<Verdict> judge(
            Suspicion suspicion, Set<MemberId> unreachable, EvaluationContext context, EarliestDeadline next) {
        long now = context.nowNanos;
        Optional<SubjectMonitor> monitor = Optional.ofNullable(context.monitors.get(suspicion.subject));
        Tally tally = countVotes(suspicion, monitor, unreachable, now);
        endReportedVerdict(suspicion, context);
        publishSuspicion(suspicion, monitor, now);
        publishLinkState(suspicion, monitor, context);
        if (isWatched(suspicion.subject)) {
            adoptPeerVerdict(suspicion, context, next);
        }
        if (!isWatched(suspicion.subject)) {
            recover(suspicion, monitor, context, next);
            return Optional.empty();
        }
        long timeout = flapDamping.dampedTimeoutNanos(suspicion.subject, timeoutNanos(monitor), now);
        VerdictInput input = new VerdictInput(
                context.evaluatorSilent, reports(suspicion, context), is(monitor, Reachability.SILENT), tally, timeout);
        Optional<Verdict> verdict = VerdictTable.judge(input).flatMap(ruling -> verdictOf(suspicion.subject, ruling));
        verdict.ifPresentOrElse(
                reached -> record(reached, monitor, now), () -> suspicion.wakeAtTimeouts(timeout, now, next));
        return verdict;
    }

    private Tally countVotes(
            Suspicion suspicion, Optional<SubjectMonitor> monitor, Set<MemberId> unreachable, long nowNanos) {
        MemberId subject = suspicion.subject;
        VoteCount count = suspicion.votes.count(
                members.observersOf(subject), quorum(subject), unreachable, members.nodes(), nowNanos);
        int failedRounds = monitor.map(SubjectMonitor::failedRounds).orElse(0);
        boolean vouchesVoid = count.votes() > 1 && failedRounds >= FAILED_ROUNDS_VOID_VOUCHES;
        return suspicion.updateCount(count, vouchesVoid, nowNanos);
    }

    /** Returns the reports that have not led to a verdict yet. */
    private Reports reports(Suspicion suspicion, EvaluationContext context) {
        MemberId subject = suspicion.subject;
        boolean self = subject.equals(context.evaluator) && !suspicion.hasVerdict(VerdictKind.APPLICATION_FAILED);
        Optional<String> ownFailure = self ? context.selfReport : Optional.empty();
        return suspicion.verdict().isPresent()
                ? new Reports(false, ownFailure, Optional.empty())
                : new Reports(members.hasLeft(subject), ownFailure, Optional.ofNullable(context.reported.get(subject)));
    }

    private long timeoutNanos(Optional<SubjectMonitor> monitor) {
        DetectionSettings detection = members.roster().detection();
        return switch (monitor.map(SubjectMonitor::cause).orElse(SubjectMonitor.Cause.UNKNOWN)) {
            case REFUSED -> detection.refusedTimeoutNanos();
            case STALLED -> detection.timeoutAfterStallNanos();
            case BAD_LINK -> Math.max(detection.suspicionTimeoutNanos(), VerdictTable.UNSTABLE_TIMEOUT_NANOS);
            case UNKNOWN -> detection.suspicionTimeoutNanos();
        };
    }

    /** Ends a verdict about an application or pod when the report behind it has ended, unless the fuse is burnt. */
    private void endReportedVerdict(Suspicion suspicion, EvaluationContext context) {
        boolean ended = suspicion.hasVerdict(VerdictKind.APPLICATION_FAILED)
                ? context.selfReport.isEmpty()
                : suspicion.hasVerdict(VerdictKind.REPORTED) && !context.reported.containsKey(suspicion.subject);
        if (ended && !members.isBurnt()) {
            suspicion.revokeVerdict();
            out.publish(new Notice.MemberRecovered(groupEpoch, suspicion.subject));
        }
    }

    private void adoptPeerVerdict(Suspicion suspicion, EvaluationContext context, EarliestDeadline next) {
        suspicion
                .peerVerdict
                .takeDue(context.nowNanos, next)
                .filter(verdict -> isCredible(verdict, context.evaluator))
                .ifPresent(verdict -> record(verdict, context.nowNanos));
    }

    /**
     * Returns whether to adopt a peer's verdict. An uncorroborated verdict counts only if the subject has at most one
     * reachable observer left.
     */
    private boolean isCredible(Verdict peerVerdict, MemberId evaluator) {
        long remaining = members.observersOf(peerVerdict.subject()).stream()
                .filter(observer -> !isUnreachable(observer) && !(observer.equals(evaluator) && members.hasOwnLeave()))
                .count();
        return !peerVerdict.uncorroborated() || remaining < 2;
    }

    /** Returns the ruling's verdict. A degraded link is none, because {@link #publishLinkState} reports it. */
    private static Optional<Verdict> verdictOf(MemberId subject, Ruling ruling) {
        return ruling.verdict()
                .filter(kind -> kind != VerdictKind.LINK_DEGRADED)
                .map(kind -> new Verdict(subject, kind, ruling.uncorroborated(), ruling.detail()));
    }

    private static boolean is(Optional<SubjectMonitor> monitor, Reachability reachability) {
        return monitor.isPresent() && monitor.get().reachability() == reachability;
    }

    private static int levelMilli(Optional<SubjectMonitor> monitor, long nowNanos) {
        return monitor.map(w -> w.levelMilli(nowNanos)).orElse(0);
    }

    /** Stores and publishes a verdict that is about this member itself, or adopted from a peer. */
    void record(Verdict verdict, long nowNanos) {
        record(verdict, Optional.empty(), nowNanos);
    }

    private void record(Verdict verdict, Optional<SubjectMonitor> monitor, long nowNanos) {
        Suspicion suspicion = of(verdict.subject());
        suspicion.conclude(verdict);
        if (verdict.kind() == VerdictKind.LEFT) {
            left.put(verdict.subject(), verdict);
            // The pod of a failed member is often deleted afterwards, which does not make its exit a planned one.
            if (!members.failedWithBurn(verdict.subject())) {
                out.publish(new Notice.MemberLeft(groupEpoch, verdict.subject()));
            }
            return;
        }
        if (verdict.kind() == VerdictKind.UNREACHABLE) {
            together.add(verdict.subject(), nowNanos);
            out.count(MetricCounter.SUSPICIONS_CONFIRMED);
        }
        if (verdict.kind() == VerdictKind.UNREACHABLE || verdict.kind() == VerdictKind.ISOLATED) {
            flapDamping.declaredFailed(verdict.subject(), nowNanos);
        }
        int observers = suspicion.count().quorum().size();
        out.publish(new Notice.MemberFailed(
                groupEpoch,
                verdict,
                suspicion.count().votes(),
                observers,
                levelMilli(monitor, nowNanos),
                monitor.map(own -> GroupViewBuilder.contact(own, nowNanos).link())));
    }

    // ---- notices ----

    private void publishSuspicion(Suspicion suspicion, Optional<SubjectMonitor> monitor, long nowNanos) {
        int voters = suspicion.votes.voters().size();
        if (suspicion.verdict().isPresent() || !suspicion.notices.updateSuspected(voters > 0, nowNanos)) {
            return;
        }
        MemberId subject = suspicion.subject;
        if (voters > 0) {
            out.count(MetricCounter.SUSPICIONS_RAISED);
            int observers = members.observersOf(subject).size();
            out.publish(
                    new Notice.MemberSuspected(groupEpoch, subject, voters, observers, levelMilli(monitor, nowNanos)));
        } else {
            flapDamping.onSuspicionCleared(subject, nowNanos);
            out.count(MetricCounter.SUSPICIONS_REFUTED);
            out.publish(new Notice.MemberRefuted(groupEpoch, subject));
        }
    }

    private void publishLinkState(Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context) {
        Set<MemberId> blindObservers = new TreeSet<>();
        if (suspicion.verdict().isEmpty() && !context.evaluatorSilent) {
            if (suspicion.count().atLeastLow() && !suspicion.count().vouchers().isEmpty()) {
                blindObservers.addAll(suspicion.votes.voters());
            }
            if (is(monitor, Reachability.INDIRECT_ONLY)) {
                blindObservers.add(context.evaluator);
            }
        }
        if (suspicion.notices.updateBlindObservers(blindObservers)) {
            out.publish(new Notice.LinkDegraded(groupEpoch, suspicion.subject, List.copyOf(blindObservers)));
        }
    }

    // ---- recovery ----

    /** Revokes a verdict once the subject has been alive for the hold-down time. */
    private void recover(
            Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context, EarliestDeadline next) {
        long due = suspicion.updateHoldDown(isAliveAgain(suspicion, monitor, context), context.nowNanos);
        if (context.nowNanos >= due) {
            recovered.add(suspicion.subject);
            suspicions.remove(suspicion.subject);
            out.publish(new Notice.MemberRecovered(groupEpoch, suspicion.subject));
        } else {
            next.at(due);
        }
    }

    /** Returns whether an isolated member hears its peers, or an unreachable one is heard and has fewer than L votes. */
    private static boolean isAliveAgain(
            Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context) {
        if (suspicion.hasVerdict(VerdictKind.ISOLATED)) {
            return !context.cutOff;
        }
        boolean heard = is(monitor, Reachability.REACHABLE)
                && context.nowNanos - monitor.orElseThrow().lastAliveNanos() <= VerdictTable.UNSTABLE_TIMEOUT_NANOS;
        return suspicion.hasVerdict(VerdictKind.UNREACHABLE)
                && heard
                && !suspicion.count().atLeastLow();
    }

    // ---- verdicts of peers ----

    /**
     * Records an unreachable verdict from the subject's observers, to be adopted unless one of them objects.
     *
     * @return whether the verdict is new
     */
    boolean onVerdict(Verdict verdict, long nowNanos) {
        flapDamping.declaredFailed(verdict.subject(), nowNanos);
        Suspicion suspicion = of(verdict.subject());
        return isWatched(verdict.subject()) && suspicion.peerVerdict.offer(verdict, nowNanos);
    }

    /** Returns whether this member may object now, and if so records the objection. Limits repeated objections. */
    boolean mayObject(MemberId subject, long nowNanos) {
        return of(subject).peerVerdict.mayObject(nowNanos);
    }

    /** Records an observer's objection that the subject is alive. Returns whether the objection is new. */
    boolean onObjection(MemberId subject, long nowNanos) {
        Suspicion suspicion = of(subject);
        boolean isNew = suspicion.peerVerdict.onObjection(nowNanos);
        if (isUnreachable(subject)) {
            suspicion.revokeVerdict();
            out.publish(new Notice.MemberRecovered(groupEpoch, subject));
        }
        return isNew;
    }

    /** Returns the members that recovered since the last call. The caller broadcasts their recovery. */
    List<MemberId> drainRecovered() {
        List<MemberId> taken = recovered;
        recovered = new ArrayList<>();
        return taken;
    }

    /** Discards the suspicion and verdict of a member that has returned. */
    void forget(MemberId subject) {
        suspicions.remove(subject);
        left.remove(subject);
    }
}
