package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictBatcher;
import dev.fusebox.core.cut.VerdictInput;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.cut.VerdictTable.Ruling;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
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

    /** How long a member's observers have to object to a verdict. */
    private static final long OBJECTION_NANOS = Nanos.ofMillis(100);

    /** How long a failed member must be reachable before it is trusted again. */
    private static final long HOLD_DOWN_NANOS = Nanos.ofMillis(30_000);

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
        return find(subject).flatMap(s -> s.verdict).or(() -> Optional.ofNullable(left.get(subject)));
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
            suspicions.values().removeIf(s -> s.isOver(context.nowNanos) || s.endedInLeave());
        }
        together.poll(context.nowNanos)
                .ifPresent(set -> out.publish(new Notice.MembersReported(groupEpoch, List.copyOf(set))));
        next.at(together.nextDeadlineNanos());
        return fresh;
    }

    private Optional<Verdict> judge(
            Suspicion suspicion, Set<MemberId> unreachable, EvaluationContext context, EarliestDeadline next) {
        MemberId subject = suspicion.subject;
        long now = context.nowNanos;
        Optional<SubjectMonitor> monitor = Optional.ofNullable(context.monitors.get(subject));
        VoteCount count =
                suspicion.votes.count(members.observersOf(subject), quorum(subject), unreachable, members.nodes(), now);
        boolean vouchesVoid = count.votes() > 1
                && monitor.filter(w -> w.failedRounds() >= FAILED_ROUNDS_VOID_VOUCHES)
                        .isPresent();
        suspicion.updateCount(count, vouchesVoid, now);
        endReportedVerdict(suspicion, context);
        publishSuspicion(suspicion, monitor, context);
        publishLinkState(suspicion, monitor, context);
        if (suspicion.peerVerdict.isPresent() && isWatched(subject)) {
            next.at(suspicion.peerVerdictDueNanos);
            if (now >= suspicion.peerVerdictDueNanos) {
                suspicion
                        .peerVerdict
                        .filter(verdict -> isCredible(verdict, context.evaluator))
                        .ifPresent(verdict -> record(verdict, 0, now));
                suspicion.peerVerdict = Optional.empty();
            }
        }
        if (!isWatched(subject)) {
            recover(suspicion, monitor, context, next);
            return Optional.empty();
        }
        long timeout = flapDamping.dampedTimeoutNanos(
                subject, members.roster().detection().suspicionTimeoutNanos(), now);
        boolean first = suspicion.verdict.isEmpty();
        boolean self = subject.equals(context.evaluator) && !suspicion.hasVerdict(VerdictKind.APPLICATION_FAILED);
        VerdictInput input = new VerdictInput(
                context.evaluatorSilent,
                first && members.hasLeft(subject),
                self ? context.selfReport : Optional.empty(),
                first ? Optional.ofNullable(context.reported.get(subject)) : Optional.empty(),
                monitor.filter(w -> w.reachability() == SubjectMonitor.Reachability.SILENT)
                        .isPresent(),
                suspicion.count,
                vouchesVoid,
                Suspicion.elapsedNanos(suspicion.quorumSinceNanos, now),
                Suspicion.elapsedNanos(suspicion.unansweredSinceNanos, now),
                timeout);
        Optional<Verdict> verdict =
                VerdictTable.judge(input).flatMap(ruling -> conclude(suspicion, ruling, monitor, now));
        if (verdict.isEmpty()) {
            wakeForDwells(suspicion, timeout, now, next);
        }
        return verdict;
    }

    /** Ends a verdict about an application or pod when the report behind it has ended, unless the fuse is burnt. */
    private void endReportedVerdict(Suspicion suspicion, EvaluationContext context) {
        boolean ended = suspicion.hasVerdict(VerdictKind.APPLICATION_FAILED)
                ? context.selfReport.isEmpty()
                : suspicion.hasVerdict(VerdictKind.REPORTED) && !context.reported.containsKey(suspicion.subject);
        if (ended && !members.isBurnt()) {
            suspicion.verdict = Optional.empty();
            out.publish(new Notice.MemberRecovered(groupEpoch, suspicion.subject));
        }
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

    private static void wakeForDwells(Suspicion suspicion, long timeout, long now, EarliestDeadline next) {
        long slowly = Math.max(timeout, VerdictTable.UNSTABLE_TIMEOUT_NANOS);
        for (long since : List.of(suspicion.quorumSinceNanos, suspicion.unansweredSinceNanos)) {
            if (since != Nanos.NEVER) {
                next.at(since + timeout > now ? since + timeout : Nanos.NEVER);
                next.at(since + slowly > now ? since + slowly : Nanos.NEVER);
            }
        }
        next.at(suspicion.votes.vouchEndsNanos(now));
    }

    private Optional<Verdict> conclude(
            Suspicion suspicion, Ruling ruling, Optional<SubjectMonitor> monitor, long nowNanos) {
        Optional<VerdictKind> kind = ruling.verdict().filter(k -> k != VerdictKind.LINK_DEGRADED);
        kind.ifPresent(k -> record(
                new Verdict(suspicion.subject, k, ruling.uncorroborated(), ruling.detail()),
                monitor.map(w -> w.levelMilli(nowNanos)).orElse(0),
                nowNanos));
        return kind.flatMap(k -> suspicion.verdict);
    }

    /** Stores and publishes a verdict, whether reached here or adopted from a peer. */
    void record(Verdict verdict, int levelMilli, long nowNanos) {
        Suspicion suspicion = of(verdict.subject());
        suspicion.verdict = Optional.of(verdict);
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
        int observers = suspicion.count.quorum().size();
        out.publish(new Notice.MemberFailed(groupEpoch, verdict, suspicion.count.votes(), observers, levelMilli));
    }

    // ---- notices ----

    private void publishSuspicion(Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context) {
        Set<MemberId> voters = suspicion.votes.voters();
        if (suspicion.verdict.isPresent() || suspicion.published != voters.isEmpty()) {
            return;
        }
        suspicion.published = !voters.isEmpty();
        if (suspicion.published) {
            suspicion.sinceNanos = context.nowNanos;
            out.count(MetricCounter.SUSPICIONS_RAISED);
            int observers = members.observersOf(suspicion.subject).size();
            int level = monitor.map(w -> w.levelMilli(context.nowNanos)).orElse(0);
            out.publish(new Notice.MemberSuspected(groupEpoch, suspicion.subject, voters.size(), observers, level));
        } else {
            suspicion.sinceNanos = Nanos.NEVER;
            flapDamping.onSuspicionCleared(suspicion.subject, context.nowNanos);
            out.count(MetricCounter.SUSPICIONS_REFUTED);
            out.publish(new Notice.MemberRefuted(groupEpoch, suspicion.subject));
        }
    }

    private void publishLinkState(Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context) {
        Set<MemberId> blindObservers = new TreeSet<>();
        if (suspicion.verdict.isEmpty() && !context.evaluatorSilent) {
            if (suspicion.count.atLeastLow() && !suspicion.count.vouchers().isEmpty()) {
                blindObservers.addAll(suspicion.votes.voters());
            }
            if (monitor.filter(w -> w.reachability() == SubjectMonitor.Reachability.INDIRECT_ONLY)
                    .isPresent()) {
                blindObservers.add(context.evaluator);
            }
        }
        if (!blindObservers.equals(suspicion.blindObservers)) {
            suspicion.blindObservers = blindObservers;
            out.publish(new Notice.LinkDegraded(groupEpoch, suspicion.subject, List.copyOf(blindObservers)));
        }
    }

    /** Revokes a verdict once the subject has been alive for the hold-down time, with fewer than L votes against it. */
    private void recover(
            Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context, EarliestDeadline next) {
        long now = context.nowNanos;
        boolean isolated = verdict(suspicion.subject)
                .filter(v -> v.kind() == VerdictKind.ISOLATED)
                .isPresent();
        boolean lives = isolated
                ? !context.cutOff
                : isUnreachable(suspicion.subject)
                        && monitor.filter(w -> lives(w, now)).isPresent()
                        && !suspicion.count.atLeastLow();
        suspicion.provenSinceNanos = lives ? Math.min(suspicion.provenSinceNanos, now) : Nanos.NEVER;
        if (!lives) {
            return;
        }
        long due = suspicion.provenSinceNanos + HOLD_DOWN_NANOS;
        if (now >= due) {
            recovered.add(suspicion.subject);
            suspicions.remove(suspicion.subject);
            out.publish(new Notice.MemberRecovered(groupEpoch, suspicion.subject));
        } else {
            next.at(due);
        }
    }

    private static boolean lives(SubjectMonitor monitor, long nowNanos) {
        return monitor.reachability() == SubjectMonitor.Reachability.REACHABLE
                && nowNanos - monitor.lastAliveNanos() <= VerdictTable.UNSTABLE_TIMEOUT_NANOS;
    }

    /**
     * Records an unreachable verdict from the subject's observers, to be adopted unless one of them objects.
     *
     * @return whether the verdict is new
     */
    boolean onVerdict(Verdict verdict, long nowNanos) {
        flapDamping.declaredFailed(verdict.subject(), nowNanos);
        Suspicion suspicion = of(verdict.subject());
        boolean isNew = isWatched(verdict.subject())
                && suspicion.peerVerdict.isEmpty()
                && nowNanos - suspicion.objectedNanos >= Suspicion.OBJECTION_LIFE_NANOS;
        if (isNew) {
            suspicion.peerVerdict = Optional.of(verdict);
            suspicion.peerVerdictDueNanos = nowNanos + OBJECTION_NANOS;
        }
        return isNew;
    }

    /** Returns whether this member may object now, and if so records the objection. Limits repeated objections. */
    boolean mayObject(MemberId subject, long nowNanos) {
        Suspicion suspicion = of(subject);
        boolean may = nowNanos - suspicion.objectedNanos >= Suspicion.OBJECTION_LIFE_NANOS;
        suspicion.objectedNanos = may ? nowNanos : suspicion.objectedNanos;
        return may;
    }

    /** Records an observer's objection that the subject is alive. Returns whether the objection is new. */
    boolean onObjection(MemberId subject, long nowNanos) {
        Suspicion suspicion = of(subject);
        boolean isNew = nowNanos - suspicion.objectedNanos >= Suspicion.OBJECTION_LIFE_NANOS;
        suspicion.peerVerdict = Optional.empty();
        suspicion.objectedNanos = nowNanos;
        if (isUnreachable(subject)) {
            suspicion.verdict = Optional.empty();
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
