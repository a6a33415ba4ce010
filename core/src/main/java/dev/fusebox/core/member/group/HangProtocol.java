package dev.fusebox.core.member.group;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.ClockReading;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.HangDetector;
import dev.fusebox.core.hang.Hindrance;
import dev.fusebox.core.hang.OwnActivity;
import dev.fusebox.core.hang.PauseHistory;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.peer.PeerConnections;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One member's part in hang detection for one epoch. Of the members with traffic, steps or probes, the lowest id is
 * the coordinator. It broadcasts a status. Each member reports to the peer from which it got that status first, which
 * makes a tree in a large group. A group without any of these exchanges nothing.
 *
 * <p>Samples drive the protocol, so it has no timer. Times are those of the monotonic clock, not loop time, because the
 * application goes on while the agent stalls. Not thread-safe.
 */
final class HangProtocol {
    /** A status, and the report of a member that progresses, are repeated in this interval. */
    private static final long REPEAT_MILLIS = 4_500;
    /** Reports of other members are gathered for this long before they are passed on. */
    private static final long RELAY_MILLIS = 100;

    private final MemberId self;
    private final EpochFuse fuse;
    private final MembershipView members;
    private final PeerConnections peers;
    private final EffectCollector out;
    private final Consumer<BurnCause> burn;
    private final OwnActivity own;
    private final Map<MemberId, Received> toRelay = new TreeMap<>();
    private HangDetector detector = new HangDetector();
    private PauseHistory pauses = PauseHistory.NONE;
    private Diagnosis diagnosis = Diagnosis.NONE;
    private Optional<Message.ProgressStatus> status = Optional.empty();
    private MemberId parent;
    private Progress progress = Progress.UNKNOWN;
    private long statusMillis;
    private long progressMillis;
    private LearntLimit learnt = LearntLimit.NONE;
    /** The latest reading of any coordinator, from which this member continues if it takes over. */
    private ClockReading reading = ClockReading.NONE;

    private long readingMillis;
    /** The state while there is nothing to judge by. */
    private Progress.State blindState = Progress.State.NO_TRAFFIC;

    private Optional<Received> reported = Optional.empty();
    private long relayedMillis;
    private long evaluatedMillis;
    private long evaluations;

    private record Received(Activity activity, long atMillis) {}

    HangProtocol(
            MemberId self,
            EpochFuse fuse,
            MembershipView members,
            PeerConnections peers,
            EffectCollector out,
            Consumer<BurnCause> burn) {
        this.self = self;
        this.fuse = fuse;
        this.members = members;
        this.peers = peers;
        this.out = out;
        this.burn = burn;
        this.own = new OwnActivity(self);
        this.parent = self;
    }

    /** Takes over what was learnt in the previous epoch. When the operator runs trials, it alone keeps the places. */
    void continueFrom(HangProtocol previous) {
        pauses = previous.pauses;
        learnt = previous.learnt.and(previous.fuse
                .cause()
                .flatMap(BurnCause::lifeless)
                .map(BurnCause.Lifeless::lesson)
                .orElse(LearntLimit.NONE));
        if (fuse.roster().detection().hang().learnt().trialSeconds().isPresent()) {
            learnt = new LearntLimit(learnt.seconds(), List.of());
        }
    }

    /** Returns the group's progress as this member knows it. */
    Progress progress(long clockNanos) {
        return progress.after(Math.max(0, Nanos.toMillis(clockNanos) - progressMillis));
    }

    /** Returns the latest sample of this member's application, if it shows anything about the intact epoch. */
    Optional<Activity> ownActivity(long clockNanos) {
        return fuse.state() == FuseState.INTACT && own.hasEvidence()
                ? Optional.of(own.report(pauses, Diagnosis.NONE, clockNanos))
                : Optional.empty();
    }

    /** Returns whether the operator needs this member's view: it is the coordinator, or knows why there is none. */
    boolean informsOperator() {
        return status.isPresent() ? isCoordinator() : progress.state() != Progress.State.NO_TRAFFIC;
    }

    /** Processes a sample of this member's application. */
    void onSample(Sample sample, long clockNanos) {
        if (fuse.state() != FuseState.INTACT) {
            return;
        }
        long nowMillis = Nanos.toMillis(clockNanos);
        own.update(
                sample,
                fuse.roster(),
                status.map(Message.ProgressStatus::sideGroups).orElse(List.of()),
                progress.clock().ranksRead());
        blindState = sample.obstacle().orElse(Progress.State.NO_TRAFFIC);
        boolean eligible = (own.hasEvidence() || own.isLifeWatched()) && !members.hasOwnLeave();
        if (isCoordinator() && !eligible) {
            broadcast(Progress.UNKNOWN, nowMillis);
            status = Optional.empty();
        } else if (nowMillis - statusMillis > HangDetector.EXPIRY_MILLIS) {
            status = Optional.empty();
        }
        if (eligible && (status.isEmpty() || self.compareTo(status.get().coordinator()) < 0)) {
            detector = new HangDetector(learnt, reading, readingMillis);
            reported = Optional.empty();
            broadcast(Progress.UNKNOWN, nowMillis);
        }
        if (status.isEmpty()) {
            apply(Progress.of(blindState), nowMillis);
        } else {
            report(clockNanos);
        }
    }

    /** Adds what this member hangs in to its reports. Ignored unless it is named in a hang. */
    void onDiagnosis(Diagnosis found, long clockNanos) {
        if (blockers(progress).contains(self)) {
            diagnosis = found;
            report(clockNanos);
        }
    }

    /** Processes a coordinator's status. */
    void onStatus(MemberId from, Message.ProgressStatus newer, long clockNanos) {
        int order = status.isEmpty()
                ? -1
                : newer.coordinator().compareTo(status.get().coordinator());
        if (!accepts(from, newer.coordinator())
                || order > 0
                || (order == 0 && newer.sequence() <= status.get().sequence())) {
            return;
        }
        if (order < 0) {
            reported = Optional.empty();
        }
        parent = from;
        adopt(newer, Nanos.toMillis(clockNanos));
        if (!members.isMesh()) {
            members.neighbours().stream().filter(peer -> !peer.equals(from)).forEach(peer -> peers.send(peer, newer));
        }
    }

    /** Processes the reports of a peer and of the members below it. */
    void onReports(MemberId from, List<Activity> reports, long clockNanos) {
        long nowMillis = Nanos.toMillis(clockNanos);
        for (Activity report : reports) {
            // The age ends a report that circles while the tree changes.
            if (status.isPresent()
                    && accepts(from, report.member())
                    && report.sampleAgeMillis() < HangDetector.EXPIRY_MILLIS) {
                collect(report, nowMillis);
            }
        }
        if (isCoordinator()) {
            // During steady progress, the evaluation at this member's next sample is soon enough.
            boolean urgent = progress.state() != Progress.State.PROGRESSING
                    || reported.filter(r -> r.activity().isIdle()).isPresent();
            if (urgent && (members.isMesh() || nowMillis - evaluatedMillis >= evaluationGapMillis())) {
                evaluate(nowMillis);
            }
        } else if (nowMillis - relayedMillis >= RELAY_MILLIS) {
            relay(nowMillis);
        }
    }

    /**
     * Returns the least time between two evaluations of a large group's reports. An evaluation reads every rank, so the
     * time grows with the group: from about 500 members on, only this member's own samples cause one.
     */
    private long evaluationGapMillis() {
        return Math.max(RELAY_MILLIS, 2L * fuse.roster().size());
    }

    /** Returns how often this member has evaluated the reports as the coordinator. */
    long evaluations() {
        return evaluations;
    }

    /** Ends a reported hang, because the epoch is over. Its pause is not learnt. */
    void end(long clockNanos) {
        status = Optional.empty();
        apply(Progress.UNKNOWN, Nanos.toMillis(clockNanos));
    }

    /** Returns whether the peer may speak for the member. In a full mesh each member speaks for itself. */
    private boolean accepts(MemberId from, MemberId about) {
        return fuse.state() == FuseState.INTACT
                && members.contains(from)
                && members.contains(about)
                && !about.equals(self)
                && (from.equals(about) || !members.isMesh());
    }

    private boolean isCoordinator() {
        return status.isPresent() && status.get().coordinator().equals(self);
    }

    private void report(long clockNanos) {
        long nowMillis = Nanos.toMillis(clockNanos);
        Activity activity = own.report(pauses, diagnosis, clockNanos);
        boolean due = isCoordinator()
                || isPaused(activity)
                || reported.isEmpty()
                || isPaused(reported.get().activity())
                || (reported.get().activity().vitals().workingMillis() == 0
                        && activity.vitals().workingMillis() > 0)
                || reported.get().activity().signal() != activity.signal()
                || !reported.get().activity().ranks().equals(activity.ranks())
                || nowMillis - reported.get().atMillis() >= REPEAT_MILLIS;
        if (due) {
            reported = Optional.of(new Received(activity, nowMillis));
            collect(activity, nowMillis);
        }
        if (isCoordinator()) {
            evaluate(nowMillis);
        } else {
            relay(nowMillis);
        }
    }

    private static boolean isPaused(Activity activity) {
        return activity.isIdle() || activity.vitals().lifelessMillis() > 0;
    }

    private void collect(Activity report, long nowMillis) {
        if (isCoordinator()) {
            detector.record(report, nowMillis);
        } else {
            toRelay.put(report.member(), new Received(report, nowMillis));
        }
    }

    private void relay(long nowMillis) {
        List<Activity> reports = new ArrayList<>();
        toRelay.values().forEach(report -> reports.add(report.activity().after(nowMillis - report.atMillis())));
        toRelay.clear();
        for (Message message : Message.ActivityReports.split(fuse.groupEpoch(), reports)) {
            peers.send(parent, message);
            relayedMillis = nowMillis;
        }
    }

    private void evaluate(long nowMillis) {
        evaluatedMillis = nowMillis;
        evaluations++;
        Progress found = detector.evaluate(fuse.roster(), members::hasLeft, nowMillis);
        if (found.state() == Progress.State.NO_TRAFFIC && !own.hasEvidence()) {
            found = found.in(blindState);
        }
        if (found.differsFrom(progress)
                || detector.lastRecord().millis()
                        != status.orElseThrow().lastRecord().millis()
                || nowMillis - statusMillis >= REPEAT_MILLIS) {
            broadcast(found, nowMillis);
        } else {
            apply(found, nowMillis);
        }
        detector.dueBurn(self).ifPresent(burn);
    }

    private void broadcast(Progress found, long nowMillis) {
        // The clock keeps the sequence rising when this agent restarts.
        long sequence =
                Math.max(nowMillis, isCoordinator() ? status.orElseThrow().sequence() + 1 : 1);
        Message.ProgressStatus newer = new Message.ProgressStatus(
                fuse.groupEpoch(), self, sequence, found, detector.lastRecord(), detector.sideGroups());
        adopt(newer, nowMillis);
        members.broadcastPeers().forEach(peer -> peers.send(peer, newer));
    }

    private void adopt(Message.ProgressStatus newer, long nowMillis) {
        status = Optional.of(newer);
        pauses = pauses.with(newer.lastRecord(), self);
        statusMillis = nowMillis;
        remember(newer.progress().clock(), nowMillis);
        apply(newer.progress(), nowMillis);
    }

    private void remember(ClockReading newer, long nowMillis) {
        // A coordinator announces its beginning and its end without a reading.
        if (newer.equals(ClockReading.NONE)) {
            return;
        }
        if (newer.lifelessPauses() > reading.lifelessPauses()) {
            out.count(MetricCounter.LIFELESS_PAUSES);
        }
        learnt = learnt.and(new LearntLimit(newer.learntSeconds(), List.of()));
        reading = newer;
        readingMillis = nowMillis;
    }

    private void apply(Progress newer, long nowMillis) {
        boolean same = newer.hang().isPresent()
                ? progress.hang().filter(newer.hang().get()::namesSameAs).isPresent()
                : progress.hang().isEmpty();
        if (!same) {
            diagnosis = Diagnosis.NONE;
            progress.after(nowMillis - progressMillis)
                    .hang()
                    .ifPresent(hang -> out.publish(new Notice.HangEnded(fuse.groupEpoch(), hang)));
            newer.hang().ifPresent(hang -> out.publish(new Notice.HangDetected(fuse.groupEpoch(), hang)));
        }
        Hindrance hindrance = newer.clock().hindrance();
        if (hindrance.kind() != Hindrance.Kind.NONE
                && !hindrance.equals(progress.clock().hindrance())) {
            out.publish(new Notice.RestartHindered(fuse.groupEpoch(), hindrance));
        }
        progress = newer;
        progressMillis = nowMillis;
    }

    private static List<MemberId> blockers(Progress of) {
        return of.hang().isPresent() ? of.hang().get().members() : List.of();
    }
}
