package dev.fusebox.core.member.group;

import dev.fusebox.core.cut.FailedTogether;
import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictInput;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.cut.VerdictTable.Ruling;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.member.Counter;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.peer.SubjectMonitor;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Deadline;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Judges members of one group epoch by the verdict table, and remembers what came of it. It burns nothing by itself. Not thread-safe. */
final class VerdictEvaluator {
    /** So many failed rounds of one's own void what others vouch, unless one is alone with that: then it is one's own link. */
    private static final int FAILED_ROUNDS_VOID_VOUCHES = 5;

    /** So long those who watch a member have to object to a verdict about it. */
    private static final long OBJECTION_NANOS = Nanos.ofMillis(100);

    /** A convicted member must live so long before it is trusted again. */
    private static final long HOLD_DOWN_NANOS = Nanos.ofMillis(30_000);

    private final GroupEpoch groupEpoch;
    private final Members members;
    private final FlapDamping flapDamping;
    private final EffectCollector out;
    private final Map<MemberId, Suspicion> suspicions = new TreeMap<>();
    private final FailedTogether together = new FailedTogether();
    private List<MemberId> recovered = new ArrayList<>();

    /** What judging needs of the moment. */
    record EvaluationContext(
            boolean evaluatorSilent,
            MemberId evaluator,
            Optional<String> selfReport,
            Map<MemberId, String> reported,
            Map<MemberId, SubjectMonitor> monitors,
            boolean cutOff,
            long nowNanos) {}

    VerdictEvaluator(GroupEpoch groupEpoch, Members members, FlapDamping flapDamping, EffectCollector out) {
        this.groupEpoch = groupEpoch;
        this.members = members;
        this.flapDamping = flapDamping;
        this.out = out;
    }

    // ---- what is known ----

    /** All that is known of that member's trouble. */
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
        return find(subject).flatMap(s -> s.verdict);
    }

    boolean isUnreachable(MemberId subject) {
        return verdict(subject).filter(v -> v.kind() == VerdictKind.UNREACHABLE).isPresent();
    }

    /** Members about whom a verdict stands that nobody reaches them. */
    Set<MemberId> unreachable() {
        return suspicions.keySet().stream().filter(this::isUnreachable).collect(Collectors.toSet());
    }

    /** Members that are no longer in the roster are of no interest. */
    void revised() {
        suspicions.keySet().removeIf(member -> !members.contains(member));
    }

    private Quorum quorum(MemberId subject) {
        return Quorum.of(members.observersOf(subject), members.nodes());
    }

    // ---- judging ----

    /**
     * Judges everyone about whom there is anything to judge.
     *
     * @return verdicts that are new, to burn the fuse with
     */
    List<Verdict> judge(EvaluationContext context, Deadline next) {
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

    private Optional<Verdict> judge(
            Suspicion suspicion, Set<MemberId> unreachable, EvaluationContext context, Deadline next) {
        MemberId subject = suspicion.subject;
        long now = context.nowNanos;
        Optional<SubjectMonitor> monitor = Optional.ofNullable(context.monitors.get(subject));
        VoteCount count =
                suspicion.votes.count(members.observersOf(subject), quorum(subject), unreachable, members.nodes(), now);
        boolean vouchesVoid = count.votes() > 1
                && monitor.filter(w -> w.failedRounds() >= FAILED_ROUNDS_VOID_VOUCHES)
                        .isPresent();
        suspicion.updateCount(count, vouchesVoid, now);
        publishSuspicion(suspicion, monitor, context);
        publishLinkState(suspicion, monitor, context);
        if (suspicion.peerVerdict.isPresent() && suspicion.verdict.isEmpty()) {
            next.at(suspicion.peerVerdictDueNanos);
            if (now >= suspicion.peerVerdictDueNanos) {
                suspicion.peerVerdict.filter(this::isCredible).ifPresent(verdict -> record(verdict, 0, now));
                suspicion.peerVerdict = Optional.empty();
            }
        }
        if (suspicion.verdict.isPresent()) {
            recover(suspicion, monitor, context, next);
            return Optional.empty();
        }
        long timeout = flapDamping.dampedTimeoutNanos(
                subject, members.roster().detection().suspicionTimeoutNanos(), now);
        boolean self = subject.equals(context.evaluator);
        VerdictInput input = new VerdictInput(
                context.evaluatorSilent,
                members.hasLeft(subject),
                self ? context.selfReport : Optional.empty(),
                Optional.ofNullable(context.reported.get(subject)),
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

    /** The word of one observer alone is believed where it is the last that is left. */
    private boolean isCredible(Verdict peerVerdict) {
        long left = members.observersOf(peerVerdict.subject()).stream()
                .filter(observer -> !isUnreachable(observer))
                .count();
        return !peerVerdict.uncorroborated() || left < 2;
    }

    private static void wakeForDwells(Suspicion suspicion, long timeout, long now, Deadline next) {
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

    /** A verdict stands, this member's own or one that it was told of. */
    void record(Verdict verdict, int levelMilli, long nowNanos) {
        Suspicion suspicion = of(verdict.subject());
        suspicion.verdict = Optional.of(verdict);
        if (verdict.kind() == VerdictKind.LEFT) {
            out.publish(new Notice.MemberLeft(groupEpoch, verdict.subject()));
            return;
        }
        if (verdict.kind() == VerdictKind.UNREACHABLE) {
            together.convict(verdict.subject(), nowNanos);
            out.count(Counter.SUSPICIONS_CONFIRMED);
        }
        if (verdict.kind() == VerdictKind.UNREACHABLE || verdict.kind() == VerdictKind.ISOLATED) {
            flapDamping.declaredFailed(verdict.subject(), nowNanos);
        }
        int observers = suspicion.count.quorum().size();
        out.publish(new Notice.MemberFailed(groupEpoch, verdict, suspicion.count.votes(), observers, levelMilli));
    }

    // ---- what people are told ----

    private void publishSuspicion(Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context) {
        Set<MemberId> voters = suspicion.votes.voters();
        if (suspicion.verdict.isPresent() || suspicion.published != voters.isEmpty()) {
            return;
        }
        suspicion.published = !voters.isEmpty();
        if (suspicion.published) {
            suspicion.sinceNanos = context.nowNanos;
            out.count(Counter.SUSPICIONS_RAISED);
            int observers = members.observersOf(suspicion.subject).size();
            int level = monitor.map(w -> w.levelMilli(context.nowNanos)).orElse(0);
            out.publish(new Notice.MemberSuspected(groupEpoch, suspicion.subject, voters.size(), observers, level));
        } else {
            suspicion.sinceNanos = Nanos.NEVER;
            flapDamping.onSuspicionCleared(suspicion.subject, context.nowNanos);
            out.count(Counter.SUSPICIONS_REFUTED);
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

    /** A verdict is taken back once its subject has lived long enough, with too few votes against it. */
    private void recover(
            Suspicion suspicion, Optional<SubjectMonitor> monitor, EvaluationContext context, Deadline next) {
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
     * Those who watch a member concluded that nobody reaches it. That holds here as well, if none of them objects.
     *
     * @return whether it is news
     */
    boolean onVerdict(Verdict verdict, long nowNanos) {
        flapDamping.declaredFailed(verdict.subject(), nowNanos);
        Suspicion suspicion = of(verdict.subject());
        boolean isNew = suspicion.verdict.isEmpty()
                && suspicion.peerVerdict.isEmpty()
                && nowNanos - suspicion.objectedNanos >= Suspicion.OBJECTION_LIFE_NANOS;
        if (isNew) {
            suspicion.peerVerdict = Optional.of(verdict);
            suspicion.peerVerdictDueNanos = nowNanos + OBJECTION_NANOS;
        }
        return isNew;
    }

    /** Whether this member may say that the subject lives: it need not say so again and again. */
    boolean mayObject(MemberId subject, long nowNanos) {
        Suspicion suspicion = of(subject);
        boolean may = nowNanos - suspicion.objectedNanos >= Suspicion.OBJECTION_LIFE_NANOS;
        suspicion.objectedNanos = may ? nowNanos : suspicion.objectedNanos;
        return may;
    }

    /** Somebody who watches the subject says that it lives; whether that is news. */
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

    /** Whose verdict was taken back since this was asked last: everyone else must hear of it. */
    List<MemberId> drainRecovered() {
        List<MemberId> taken = recovered;
        recovered = new ArrayList<>();
        return taken;
    }

    /** The member is back in a new session: whatever it was is over. */
    void forget(MemberId subject) {
        suspicions.remove(subject);
    }
}
