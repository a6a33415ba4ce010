package dev.fusebox.lab.sim.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.GroundTruth.Process;
import dev.fusebox.lab.sim.watch.Invariant;
import dev.fusebox.lab.sim.watch.RunListener;
import dev.fusebox.lab.sim.watch.TimeBounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each invariant is fed a stream of events that keeps it, and one that breaks it. */
class InvariantsTest {
    private static final int MEMBERS = 6;
    private static final long SECOND = 1_000_000_000L;
    private static final Session FIRST = new Session(1, 11);
    private static final Session KEPT = new Session(2, 12);

    private final GroundTruth truth = new GroundTruth(MEMBERS);
    private final TimeBounds bounds = new TimeBounds(DetectionSettings.DEFAULTS);
    private final long b = bounds.promiseNanos();

    @BeforeEach
    void markAllMembersRunning() {
        for (int i = 0; i < MEMBERS; i++) {
            truth.became(i, Process.RUNNING, 0);
        }
    }

    @Test
    void notificationGuaranteeHoldsWhenAllMembersAreNotifiedInTime() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        for (int i = 0; i < MEMBERS; i++) {
            promise.onNotice(20 * SECOND + i, i, FIRST, burnt(1));
        }
        promise.onEnd(60 * SECOND);
        kept(promise);
        assertThat(promise.expected()).isEqualTo(MEMBERS);
        assertThat(promise.notified()).isEqualTo(MEMBERS);
    }

    @Test
    void notificationGuaranteeIsViolatedWhenALiveMemberIsNeverNotified() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        for (int i = 1; i < MEMBERS; i++) {
            promise.onNotice(20 * SECOND, i, FIRST, burnt(1));
        }
        promise.onEnd(60 * SECOND);
        broken(promise, "m0 was never told that epoch 1 burnt");
        assertThat(promise.liveNotTold()).isEqualTo(1);
    }

    @Test
    void notificationGuaranteeIsViolatedWhenAMemberIsNotifiedTooLate() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        promise.onNotice(20 * SECOND, 1, FIRST, burnt(1));
        promise.onNotice(20 * SECOND + b + 1, 0, FIRST, burnt(1));
        promise.onEnd(21 * SECOND);
        broken(promise, "m0 was told only after");
    }

    @Test
    void notificationGuaranteeDoesNotRequireADeadMemberToBeNotified() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        promise.stopped(19 * SECOND, 0);
        truth.became(0, Process.DEAD, 19 * SECOND);
        for (int i = 1; i < MEMBERS; i++) {
            promise.onNotice(20 * SECOND, i, FIRST, burnt(1));
        }
        promise.onEnd(60 * SECOND);
        kept(promise);
    }

    @Test
    void notificationDeadlineOfAFrozenMemberStartsWhenItResumes() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        for (int i = 1; i < MEMBERS; i++) {
            promise.onNotice(20 * SECOND, i, FIRST, burnt(1));
        }
        promise.resumed(40 * SECOND, 0);
        promise.onNotice(40 * SECOND + b, 0, FIRST, burnt(1));
        promise.resumed(59 * SECOND, 0);
        promise.onEnd(60 * SECOND);
        kept(promise);
    }

    @Test
    void notificationDeadlineOfACpuStarvedMemberAppliesToTheMessagesArrivalTime() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        for (int i = 2; i < MEMBERS; i++) {
            promise.onNotice(20 * SECOND, i, FIRST, burnt(1));
        }
        long late = 20 * SECOND + b + 5 * SECOND;
        truth.behind(0, late - 5 * SECOND, late);
        promise.onNotice(late, 0, FIRST, burnt(1));
        truth.behind(1, late - 5 * SECOND + 1, late);
        promise.onNotice(late, 1, FIRST, burnt(1));
        promise.onEnd(60 * SECOND);
        broken(promise, "m1 was told only after");
        assertThat(promise.violations()).hasSize(1);
    }

    @Test
    void notificationDeadlineIsExtendedInAFormingEpochAndWaivedForLateJoiners() {
        NotificationGuarantee promise = new NotificationGuarantee(truth, bounds);
        Roster founders = roster(1);
        promise.rosterMade(
                0,
                new Roster(
                        epoch(1), 1, founders.members().subList(0, 5), founders.detection(), founders.fate(), false));
        promise.onNotice(20 * SECOND, 1, FIRST, new Notice.RosterAcknowledged(epoch(1), 1));
        promise.onNotice(20 * SECOND, 2, FIRST, new Notice.RosterAcknowledged(epoch(1), 1));
        promise.onNotice(20 * SECOND, 2, FIRST, new Notice.FuseIntact(epoch(1), 1));
        promise.onNotice(20 * SECOND, 5, FIRST, new Notice.RosterAcknowledged(epoch(1), 2));
        promise.onNotice(21 * SECOND, 0, FIRST, burnt(1));
        promise.onNotice(30 * SECOND, 1, FIRST, burnt(1));
        promise.onNotice(30 * SECOND, 2, FIRST, burnt(1));
        promise.onNotice(60 * SECOND, 5, FIRST, burnt(1));
        promise.onEnd(90 * SECOND);
        broken(promise, "m2 was told only after");
        assertThat(promise.violations()).hasSize(1);
    }

    @Test
    void notificationGuaranteeExcusesFaultyMembersWhenTheOnlyInformedMemberIsGone() {
        NotificationGuarantee promise = acknowledged(new NotificationGuarantee(truth, bounds));
        truth.beginFault(0, 19 * SECOND);
        truth.beginFault(1, 19 * SECOND);
        promise.onNotice(20 * SECOND, 2, FIRST, burnt(1));
        truth.became(2, Process.GONE, 21 * SECOND);
        promise.onEnd(90 * SECOND);

        assertThat(promise.violations()).hasSize(3);
        broken(promise, "m3 was never told");
    }

    @Test
    void notificationGuaranteeCoversAFaultyMemberOnlyIfItsEpochWasIntact() {
        NotificationGuarantee promise = new NotificationGuarantee(truth, bounds);
        promise.rosterMade(0, roster(1));
        for (int i = 0; i < 2; i++) {
            promise.onNotice(SECOND, i, FIRST, new Notice.RosterAcknowledged(epoch(1), 1));
            truth.beginFault(i, 19 * SECOND);
        }
        promise.onNotice(SECOND, 0, FIRST, new Notice.FuseIntact(epoch(1), 1));
        promise.onNotice(20 * SECOND, 2, FIRST, burnt(1));
        promise.onEnd(90 * SECOND);

        assertThat(promise.violations()).hasSize(1);
        broken(promise, "m0 was never told");
    }

    @Test
    void notifiedOnceInvariantIsViolatedByARepeatedBurnAfterARestartWithState() {
        NotifiedOnce once = new NotifiedOnce();
        once.started(0, 0, FIRST);
        once.onNotice(1, 0, FIRST, burnt(1));
        once.onNotice(2, 0, FIRST, burnt(2));
        once.onNotice(2, 1, FIRST, burnt(1));
        kept(once);
        once.started(3, 0, KEPT);
        once.onNotice(4, 0, KEPT, burnt(1));
        broken(once, "m0 was told twice that epoch 1 burnt");
    }

    @Test
    void notifiedOnceInvariantAllowsARepeatedBurnAfterAMemberLostItsState() {
        NotifiedOnce once = new NotifiedOnce();
        once.started(0, 0, FIRST);
        once.onNotice(1, 0, FIRST, burnt(1));
        once.started(3, 0, new Session(1, 99));
        once.onNotice(4, 0, new Session(1, 99), burnt(1));
        kept(once);
    }

    @Test
    void burnIsFinalInvariantIsViolatedByAnIntactNoticeAfterTheBurn() {
        BurnIsFinal invariant = new BurnIsFinal();
        invariant.started(0, 0, FIRST);
        invariant.onNotice(1, 0, FIRST, new Notice.FuseIntact(epoch(1), 1));
        invariant.onNotice(2, 0, FIRST, burnt(1));
        invariant.onNotice(3, 0, FIRST, new Notice.FuseIntact(epoch(2), 1));
        kept(invariant);
        invariant.onNotice(4, 0, FIRST, new Notice.FuseIntact(epoch(1), 1));
        broken(invariant, "m0 said Intact for epoch 1 after it was told that it burnt");
    }

    @Test
    void burnIsFinalInvariantIsViolatedByAnIntactViewAfterARestart() {
        BurnIsFinal invariant = new BurnIsFinal();
        invariant.started(0, 0, FIRST);
        invariant.onNotice(2, 0, FIRST, burnt(1));
        invariant.viewed(3, 0, FIRST, view(1, FuseState.BURNT));
        invariant.started(3, 0, KEPT);
        kept(invariant);
        invariant.viewed(4, 0, KEPT, view(1, FuseState.INTACT));
        broken(invariant, "m0 showed INTACT for epoch 1");
    }

    @Test
    void burnCauseInvariantIsViolatedByABurnWithoutARecentFault() {
        NoBurnWithoutCause invariant = new NoBurnWithoutCause(truth, bounds);
        invariant.rosterMade(0, roster(1));
        truth.causeBegins(9 * SECOND);
        truth.causeEnds(10 * SECOND);
        invariant.onNotice(11 * SECOND, 0, FIRST, burnt(1));
        invariant.rosterMade(10 * SECOND + b / 2, roster(2));
        invariant.onNotice(40 * SECOND, 0, FIRST, burnt(2));
        kept(invariant);
        invariant.rosterMade(50 * SECOND, roster(3));
        invariant.onNotice(60 * SECOND, 0, FIRST, burnt(3));
        broken(invariant, "m0 was told that epoch 3 burnt");
    }

    @Test
    void burnCauseInvariantAcceptsAFaultyMemberInTheRosterAsACause() {
        NoBurnWithoutCause invariant = new NoBurnWithoutCause(truth, bounds);
        invariant.rosterMade(50 * SECOND, roster(3));
        truth.beginFault(5, SECOND);
        invariant.onNotice(60 * SECOND, 0, FIRST, burnt(3));
        kept(invariant);
    }

    @Test
    void accuracyInvariantIsViolatedWhenAHealthyMemberDeclaresAHealthyOneFailed() {
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        truth.beginFault(5, 9 * SECOND);
        invariant.onNotice(10 * SECOND, 0, FIRST, failed(1, 5));
        invariant.onNotice(10 * SECOND, 5, FIRST, failed(1, 2));
        kept(invariant);
        invariant.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        broken(invariant, "m0, healthy, called m2 Unreachable, which is healthy");
    }

    @Test
    void accuracyInvariantExcusesAFalseVerdictWhenAQuorumOfObserversIsFaulty() {
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        // K' = 5 observers, H = 4.
        List.of(1, 3, 4).forEach(m -> truth.beginFault(m, 9 * SECOND));
        invariant.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        broken(invariant, "m0, healthy");

        truth.beginFault(5, 9 * SECOND);
        AccuracyInvariant excused = new AccuracyInvariant(truth, bounds, false);
        excused.rosterMade(0, roster(1));
        excused.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        kept(excused);
    }

    @Test
    void accuracyInvariantExcusesAVerdictOnlyForALimitedTimeAfterTheFaultEnds() {
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        truth.beginFault(2, 9 * SECOND);
        truth.endFault(2, 10 * SECOND);
        invariant.onNotice(10 * SECOND + b, 0, FIRST, failed(1, 2));
        kept(invariant);
        invariant.onNotice(10 * SECOND + b + 1, 1, FIRST, failed(1, 2));
        broken(invariant, "m1, healthy");
    }

    @Test
    void accuracyInvariantExcusesAVerdictOnAMemberThatMovedToALaterEpoch() {
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        invariant.onNotice(9 * SECOND, 2, FIRST, new Notice.RosterAcknowledged(epoch(2), 1));
        invariant.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        kept(invariant);
    }

    @Test
    void accuracyInvariantExcusesAVerdictOnAMemberThatLostItsStateUntilItRejoins() {
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        invariant.started(0, 2, FIRST);
        invariant.started(9 * SECOND, 2, new Session(1, 77));
        invariant.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        kept(invariant);
        invariant.onNotice(11 * SECOND, 2, FIRST, new Notice.RosterAcknowledged(epoch(1), 1));
        invariant.onNotice(12 * SECOND, 1, FIRST, failed(1, 2));
        broken(invariant, "m1, healthy");
    }

    @Test
    void accuracyInvariantCountsAnObserverWithABadLinkToTheSubjectAsFaulty() {
        // K' = 5 observers, H = 4.
        List.of(1, 3, 4).forEach(m -> truth.beginFault(m, 9 * SECOND));
        truth.linkBad(5, 4);
        AccuracyInvariant other = new AccuracyInvariant(truth, bounds, false);
        other.rosterMade(0, roster(1));
        other.onNotice(10 * SECOND, 0, FIRST, failed(1, 2));
        broken(other, "m0, healthy");

        truth.linkBad(5, 2);
        truth.linkGood(2, 5, 9 * SECOND);
        AccuracyInvariant invariant = new AccuracyInvariant(truth, bounds, false);
        invariant.rosterMade(0, roster(1));
        invariant.onNotice(9 * SECOND + b, 0, FIRST, failed(1, 2));
        kept(invariant);
    }

    @Test
    void completenessInvariantIsViolatedWhenASurvivorReachesNoVerdictOnACrash() {
        CompletenessInvariant invariant = crashOfFive();
        for (int i = 1; i < 5; i++) {
            invariant.onNotice(11 * SECOND, i, FIRST, failed(1, 5));
        }
        invariant.onEnd(60 * SECOND);
        broken(invariant, "m0 has not convicted all of [m5], dead since 10.000 s");
    }

    @Test
    void completenessInvariantHoldsWhenAllSurvivorsReachAVerdictOrANewEpochBegins() {
        CompletenessInvariant all = crashOfFive();
        for (int i = 0; i < 5; i++) {
            all.onNotice(11 * SECOND, i, FIRST, failed(1, 5));
        }
        all.onEnd(60 * SECOND);
        kept(all);

        CompletenessInvariant goneOn = crashOfFive();
        for (int i = 0; i < 5; i++) {
            goneOn.onNotice(11 * SECOND, i, FIRST, burnt(1));
        }
        goneOn.rosterMade(12 * SECOND, roster(2));
        goneOn.onEnd(60 * SECOND);
        kept(goneOn);
    }

    @Test
    void completenessInvariantRequiresNoVerdictWhileAnotherFaultIsActive() {
        CompletenessInvariant invariant = crashOfFive();
        invariant.faultBegan(10 * SECOND + b - 1, fault(new Fault.Pause(List.of(0))));
        invariant.onEnd(60 * SECOND);
        kept(invariant);
    }

    @Test
    void monotonicCountersInvariantIsViolatedWhenAnIncarnationNumberFalls() {
        MonotonicCounters invariant = new MonotonicCounters();
        invariant.started(0, 0, FIRST);
        invariant.sent(1, 0, 1, FIRST, heartbeat(1, 5));
        invariant.sent(2, 0, 2, FIRST, heartbeat(1, 6));
        invariant.sent(3, 0, 1, KEPT, heartbeat(1, 0));
        kept(invariant);
        invariant.started(3, 0, KEPT);
        invariant.sent(4, 0, 1, KEPT, heartbeat(2, 4));
        invariant.sent(4, 0, 1, KEPT, heartbeat(3, 3));
        broken(invariant, "m0 said incarnation 3 after 4");
    }

    @Test
    void monotonicCountersInvariantIsViolatedWhenAStreamRepeatsAHeartbeatNumber() {
        MonotonicCounters invariant = new MonotonicCounters();
        invariant.started(0, 0, FIRST);
        invariant.sent(1, 0, 1, FIRST, heartbeat(7, 0));
        invariant.sent(2, 0, 1, FIRST, new Message.Hello(1, id(0), id(1), FIRST, 0, 1));
        invariant.sent(3, 0, 1, FIRST, heartbeat(1, 0));
        kept(invariant);
        invariant.sent(4, 0, 1, FIRST, heartbeat(1, 0));
        broken(invariant, "m0 sent heartbeat 1 to m1 after 1");
    }

    @Test
    void boundedQueuesInvariantIsViolatedWhenAnInputQueueOrSendWindowOverflows() {
        BoundedQueues invariant = new BoundedQueues(10);
        invariant.waiting(1, 0, 10);
        invariant.sent(1, 0, 1, FIRST, new Message.Reliable(5_000, 1_000, burn()));
        kept(invariant);
        invariant.waiting(1, 0, 11);
        invariant.sent(1, 0, 1, FIRST, new Message.Reliable(5_096, 1_000, burn()));
        broken(invariant, "11 inputs wait at m0");
        assertThat(invariant.violations().get(1).what()).contains("m0 sent number 5096 to m1 while 1000 still waits");
    }

    @Test
    void convergenceInvariantIsViolatedIfALiveMemberIsNotIntactAfterACalmPeriod() {
        ConvergenceInvariant invariant = new ConvergenceInvariant(truth, 30 * SECOND);
        truth.became(5, Process.DEAD, SECOND);
        truth.disturbed(10 * SECOND);
        invariant.rosterMade(12 * SECOND, roster(2));
        for (int i = 0; i < 4; i++) {
            invariant.viewed(50 * SECOND, i, FIRST, view(2, FuseState.INTACT));
        }
        invariant.viewed(50 * SECOND, 4, FIRST, view(2, FuseState.FORMING));
        invariant.onEnd(50 * SECOND);
        broken(invariant, "m4 shows epoch 2 FORMING, not epoch 2 INTACT after 40.0 s of calm");
    }

    @Test
    void convergenceInvariantAppliesOnlyAfterAFullPeriodWithoutFaults() {
        ConvergenceInvariant invariant = new ConvergenceInvariant(truth, 30 * SECOND);
        truth.broken(10 * SECOND);
        invariant.onEnd(50 * SECOND);
        truth.healed(30 * SECOND);
        invariant.onEnd(50 * SECOND);
        kept(invariant);
        invariant.onEnd(60 * SECOND);
        broken(invariant, "m0 is not in the roster of epoch 0");
    }

    // ---- streams of events ----

    private NotificationGuarantee acknowledged(NotificationGuarantee promise) {
        for (int i = 0; i < MEMBERS; i++) {
            promise.onNotice(SECOND, i, FIRST, new Notice.RosterAcknowledged(epoch(1), 1));
            promise.onNotice(SECOND, i, FIRST, new Notice.FuseIntact(epoch(1), 1));
        }
        return promise;
    }

    private CompletenessInvariant crashOfFive() {
        CompletenessInvariant invariant = new CompletenessInvariant(truth, bounds);
        invariant.rosterMade(0, roster(1));
        for (int i = 0; i < MEMBERS; i++) {
            invariant.onNotice(SECOND, i, FIRST, new Notice.FuseIntact(epoch(1), 1));
        }
        invariant.faultBegan(10 * SECOND, fault(new Fault.Crash(List.of(5))));
        return invariant;
    }

    private static void kept(RunListener invariant) {
        assertThat(((Invariant) invariant).violations()).isEmpty();
    }

    private static void broken(Invariant invariant, String what) {
        assertThat(invariant.violations()).isNotEmpty();
        assertThat(invariant.violations().getFirst().toString())
                .startsWith(invariant.name() + " at ")
                .contains(what);
    }

    private static Fault fault(Fault.Action action) {
        return new Fault(0, "test", 10 * SECOND, Long.MAX_VALUE, action);
    }

    private static GroupEpoch epoch(long number) {
        return new GroupEpoch("g", number);
    }

    private static MemberId id(int number) {
        return new MemberId("m" + number);
    }

    private static Roster roster(long epoch) {
        List<RosterMember> members = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            members.add(new RosterMember(id(i), "m" + i, "m" + i + ":1", "n" + i, "z", 1));
        }
        return new Roster(epoch(epoch), 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    private static Notice burnt(long epoch) {
        return new Notice.FuseBurnt(epoch(epoch), BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), id(0), "test"), 0);
    }

    private static Notice failed(long epoch, int subject) {
        Verdict verdict = new Verdict(id(subject), VerdictKind.UNREACHABLE, false, "");
        return new Notice.MemberFailed(epoch(epoch), verdict, 4, 5, 0, Optional.empty());
    }

    private static GroupView view(long epoch, FuseState fuse) {
        return new GroupView(epoch(epoch), 1, fuse, Optional.empty(), List.of());
    }

    private static Message heartbeat(long sequence, long incarnation) {
        return new Message.Heartbeat(sequence, incarnation, 0, false, 0);
    }

    private static Message.Payload burn() {
        return new Message.Burn(epoch(1), BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), id(0), "test"));
    }
}
