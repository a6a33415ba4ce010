package dev.fusebox.lab.cut;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.VerdictBatcher;
import dev.fusebox.core.cut.VerdictInput;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.cut.VerdictTable;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.suspect.Votes;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An observer that receives every vote at once and sends no probes. Applies the verdict table to the votes, and groups
 * the members that failed together. Each voting observer counts as a separate node. Prints new results after each input
 * line and each deadline.
 */
final class GlobalObserver {
    private static final GroupEpoch GROUP = new GroupEpoch("cut", 1);
    private static final long SUSPICION_TIMEOUT_NANOS = DetectionSettings.DEFAULTS.suspicionTimeoutNanos();
    /** A real member repeats its vouch. This offset makes one input line count as a vouch for one second. */
    private static final long VOUCH_REPEAT_NANOS = Nanos.ofMillis(1_000) - Votes.VOUCH_LIFE_NANOS;

    private final Function<Set<MemberId>, Quorum> quorumOf;
    private final Consumer<String> out;
    private final VerdictBatcher together = new VerdictBatcher();
    private final Map<MemberId, Subject> subjects = new TreeMap<>();
    private final Map<MemberId, String> nodes = new HashMap<>();
    private long sequence;
    private long nowNanos;
    private EarliestDeadline next = new EarliestDeadline();

    /** The votes about one member, and the times at which they reached each threshold. */
    private static final class Subject {
        final Votes votes = new Votes();
        Set<MemberId> observers = Set.of();
        long quorumSinceNanos = Nanos.NEVER;
        long unansweredSinceNanos = Nanos.NEVER;
        boolean convicted;
        Set<MemberId> reportedVoters = Set.of();
    }

    /** Creates an observer that uses the protocol's quorum. */
    GlobalObserver(Consumer<String> out) {
        this.quorumOf = set -> Quorum.of(set, nodes);
        this.out = out;
    }

    /** Creates an observer with fixed high and low watermarks, regardless of the number of observers. */
    GlobalObserver(int high, int low, Consumer<String> out) {
        this.quorumOf = set -> new Quorum(set.size(), false, high, low);
        this.out = out;
    }

    /** Sets the observers of the subject. */
    void setObservers(MemberId subject, Set<MemberId> observers) {
        subjects.computeIfAbsent(subject, s -> new Subject()).observers = observers;
        observers.forEach(observer -> nodes.put(observer, observer.value()));
        judge();
    }

    /** Advances the clock, and judges at each deadline on the way. */
    void advance(long toNanos) {
        while (next.nanos() <= toNanos) {
            nowNanos = next.nanos();
            judge();
        }
        nowNanos = toNanos;
        judge();
    }

    /** Records a vote, a vouch or a withdrawal. */
    void state(MemberId observer, MemberId about, Evidence.Statement statement) {
        long lastSentNanos = nowNanos + (statement instanceof Evidence.Vouch ? VOUCH_REPEAT_NANOS : 0);
        Evidence evidence = new Evidence(GROUP, observer, about, ++sequence, 0, statement);
        Optional.ofNullable(subjects.get(about)).ifPresent(subject -> subject.votes.record(evidence, lastSentNanos));
        judge();
    }

    private void judge() {
        next = new EarliestDeadline();
        Set<MemberId> convicted = subjects.entrySet().stream()
                .filter(s -> s.getValue().convicted)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        subjects.forEach((id, subject) -> {
            VoteCount count = subject.votes.count(
                    subject.observers, quorumOf.apply(subject.observers), convicted, nodes, nowNanos);
            if (!subject.convicted) {
                judge(id, subject, count);
            }
            reportLink(id, subject, count);
        });
        together.poll(nowNanos).ifPresent(set -> out.accept("verdict " + list(set)));
        next.at(together.nextDeadlineNanos());
    }

    private void judge(MemberId id, Subject subject, VoteCount count) {
        boolean answered = !count.vouchers().isEmpty();
        subject.unansweredSinceNanos = since(subject.unansweredSinceNanos, count.atLeastLow() && !answered);
        subject.quorumSinceNanos = since(subject.quorumSinceNanos, count.atLeastHigh() && !answered);
        VerdictInput.Tally tally = new VerdictInput.Tally(
                count, false, elapsedNanos(subject.quorumSinceNanos), elapsedNanos(subject.unansweredSinceNanos));
        VerdictInput input = new VerdictInput(false, VerdictInput.Reports.NONE, true, tally, SUSPICION_TIMEOUT_NANOS);
        if (VerdictTable.judge(input)
                .flatMap(VerdictTable.Ruling::verdict)
                .equals(Optional.of(VerdictKind.UNREACHABLE))) {
            subject.convicted = true;
            together.add(id, nowNanos);
        } else {
            wakeAfter(subject.quorumSinceNanos, SUSPICION_TIMEOUT_NANOS);
            wakeAfter(subject.unansweredSinceNanos, SUSPICION_TIMEOUT_NANOS);
            wakeAfter(subject.unansweredSinceNanos, VerdictTable.UNSTABLE_TIMEOUT_NANOS);
            next.at(subject.votes.vouchEndsNanos(nowNanos));
        }
    }

    private long since(long before, boolean stands) {
        return stands ? Math.min(before, nowNanos) : Nanos.NEVER;
    }

    private long elapsedNanos(long sinceNanos) {
        return sinceNanos == Nanos.NEVER ? 0 : nowNanos - sinceNanos;
    }

    private void wakeAfter(long sinceNanos, long dwellNanos) {
        if (sinceNanos != Nanos.NEVER && sinceNanos + dwellNanos > nowNanos) {
            next.at(sinceNanos + dwellNanos);
        }
    }

    private void reportLink(MemberId id, Subject subject, VoteCount count) {
        boolean degraded = count.atLeastLow() && !count.vouchers().isEmpty() && !subject.convicted;
        Set<MemberId> blind = degraded ? voters(subject) : Set.of();
        if (!blind.equals(subject.reportedVoters)) {
            subject.reportedVoters = blind;
            if (degraded) {
                out.accept("link " + id + " " + list(blind));
            }
        }
    }

    private static Set<MemberId> voters(Subject subject) {
        Set<MemberId> voters = subject.votes.voters();
        voters.retainAll(subject.observers);
        return voters;
    }

    private static String list(Collection<MemberId> members) {
        return members.stream().map(MemberId::value).collect(Collectors.joining(","));
    }
}
