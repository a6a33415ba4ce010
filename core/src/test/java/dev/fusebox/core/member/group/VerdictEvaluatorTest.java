package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.EPOCH;
import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Verdict;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.member.MemberFixtures;
import dev.fusebox.core.member.Notice;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Member 0 of six, each watched by the five others: four votes are a quorum, and two are enough to be taken seriously. */
class VerdictEvaluatorTest {
    private final GroupFixture fixture = new GroupFixture(6);

    /** Four observers, this member among them, and their votes. */
    private void quorumAgainst5() {
        fixture.silent(5, 1);
        fixture.vote(5, 0, 1, 2, 3);
    }

    private List<Verdict> declaredFailed() {
        quorumAgainst5();
        List<Verdict> verdicts = fixture.judge(250);
        assertThat(verdicts).hasSize(1);
        return verdicts;
    }

    @Test
    void quorumOfVotesHeldForTheSuspicionTimeoutGivesExactlyOneVerdict() {
        quorumAgainst5();
        assertThat(fixture.judge(249)).isEmpty();
        assertThat(fixture.judge(1)).containsExactly(new Verdict(m(5), VerdictKind.UNREACHABLE, false, "4 of 5 votes"));
        assertThat(fixture.judge(5_000)).as("once").isEmpty();
    }

    /** Late or false votes cause no verdict at an observer that reaches the subject. */
    @Test
    void quorumOfOtherObserversGivesNoVerdictUntilTheOwnProbeFailsToo() {
        fixture.vote(5, 1, 2, 3, 4);
        assertThat(fixture.judge(5_000)).as("whom it does not watch").isEmpty();
        fixture.heard(5);
        assertThat(fixture.judge(5_000)).as("whom it hears").isEmpty();
        fixture.silent(5, 1);
        assertThat(fixture.judge(0)).hasSize(1);
    }

    /** Nine members that lag one after the other are no quorum. */
    @Test
    void suspicionTimeoutRestartsWhenTheVotesBrieflyDropBelowTheQuorum() {
        quorumAgainst5();
        assertThat(fixture.judge(200)).isEmpty();
        fixture.withdraw(5, 3);
        assertThat(fixture.judge(10)).isEmpty();
        fixture.vote(5, 4);
        assertThat(fixture.judge(249)).isEmpty();
        assertThat(fixture.judge(1)).hasSize(1);
    }

    @Test
    void vouchForASubjectDelaysTheFailureVerdictUntilTheVouchExpires() {
        quorumAgainst5();
        fixture.judge(200);
        fixture.vouch(5, 4);
        assertThat(fixture.judge(849)).isEmpty();
        assertThat(fixture.judge(1)).hasSize(1);
    }

    /** A subject that only one observer reaches cannot count as healthy for ever. */
    @Test
    void fiveFailedOwnProbeRoundsOverrideTheVouchOfAnotherObserver() {
        fixture.silent(5, 4);
        fixture.vote(5, 0, 1);
        fixture.vouch(5, 4);
        assertThat(fixture.judge(300)).isEmpty();
        fixture.silent(5, 5);
        assertThat(fixture.judge(249)).isEmpty();
        assertThat(fixture.judge(1)).hasSize(1);
    }

    /** In a small group one vote reaches L, but must not override all observers that hear the subject. */
    @Test
    void failedProbesOfASingleObserverDoNotOverrideAVouchInASmallGroup() {
        GroupFixture small = new GroupFixture(4);
        small.silent(3, 9);
        small.vote(3, 0);
        small.vouch(3, 1);
        assertThat(small.judge(999)).isEmpty();
    }

    @Test
    void silentEvaluatorDeclaresNoMemberFailedDespiteAQuorumOfVotes() {
        fixture.evaluatorSilent = true;
        quorumAgainst5();
        assertThat(fixture.judge(10_000)).isEmpty();
    }

    // ---- notices ----

    @Test
    void suspicionIsNotifiedOnTheFirstVoteAndRefutedWhenAllVotesAreWithdrawn() {
        fixture.vote(5, 1);
        fixture.judge(10);
        fixture.vote(5, 2);
        fixture.judge(10);
        assertThat(MemberFixtures.told(MemberFixtures.empty(fixture.out), Notice.class))
                .containsExactly(new Notice.MemberSuspected(EPOCH, m(5), 1, 5, 0));
        fixture.withdraw(5, 1, 2);
        fixture.judge(10);
        assertThat(MemberFixtures.told(MemberFixtures.empty(fixture.out), Notice.class))
                .containsExactly(new Notice.MemberRefuted(EPOCH, m(5)));
        assertThat(fixture.verdicts.all()).as("nothing is kept of it").isEmpty();
    }

    @Test
    void linksAreReportedDegradedWhileSomeObserversVoteAndAnotherVouches() {
        fixture.heard(5);
        fixture.vote(5, 1, 2);
        fixture.vouch(5, 0);
        fixture.judge(10);
        assertThat(MemberFixtures.told(MemberFixtures.empty(fixture.out), Notice.LinkDegraded.class))
                .containsExactly(new Notice.LinkDegraded(EPOCH, m(5), List.of(m(1), m(2))));
        fixture.withdraw(5, 1, 2);
        fixture.judge(10);
        assertThat(MemberFixtures.told(MemberFixtures.empty(fixture.out), Notice.LinkDegraded.class))
                .containsExactly(new Notice.LinkDegraded(EPOCH, m(5), List.of()));
    }

    // ---- recovery ----

    @Test
    void failedMemberIsAnnouncedAsRecoveredAfterThirtySecondsOfBeingReachable() {
        declaredFailed();
        fixture.withdraw(5, 0, 1, 2, 3);
        fixture.lively.add(5);
        fixture.judge(29_900);
        assertThat(fixture.verdicts.isUnreachable(m(5))).isTrue();
        fixture.judge(200);
        assertThat(fixture.verdicts.verdict(m(5))).isEmpty();
        assertThat(fixture.verdicts.drainRecovered()).containsExactly(m(5));
        assertThat(fixture.verdicts.drainRecovered()).isEmpty();
        assertThat(MemberFixtures.told(MemberFixtures.empty(fixture.out), Notice.MemberRecovered.class))
                .containsExactly(new Notice.MemberRecovered(EPOCH, m(5)));
    }

    @Test
    void renewedSilenceOfAFailedMemberRestartsItsRecoveryHoldDown() {
        declaredFailed();
        fixture.withdraw(5, 0, 1, 2, 3);
        fixture.lively.add(5);
        fixture.judge(20_000);
        fixture.lively.clear();
        fixture.judge(3_000);
        fixture.lively.add(5);
        fixture.judge(29_900);
        assertThat(fixture.verdicts.isUnreachable(m(5))).isTrue();
    }

    @Test
    void failedMemberDoesNotRecoverWhileOtherObserversStillVoteAgainstIt() {
        declaredFailed();
        fixture.lively.add(5);
        fixture.judge(60_000);
        assertThat(fixture.verdicts.isUnreachable(m(5))).isTrue();
    }

    /** A slightly longer timeout would have avoided the burn. */
    @Test
    void memberThatReturnedRightAfterAVerdictGetsFourTimesTheSuspicionTimeout() {
        declaredFailed();
        fixture.flapDamping.onContact(m(5), fixture.now);
        fixture.verdicts.forget(m(5));
        quorumAgainst5();
        assertThat(fixture.judge(999)).isEmpty();
        assertThat(fixture.judge(1)).hasSize(1);
    }

    @Test
    void selfIsolationVerdictIsClearedAfterTheThirtySecondHoldDown() {
        fixture.verdicts.record(new Verdict(SELF, VerdictKind.ISOLATED, true, "nobody answers"), fixture.now);
        fixture.judge(29_900);
        assertThat(fixture.verdicts.verdict(SELF)).isPresent();
        fixture.judge(200);
        assertThat(fixture.verdicts.verdict(SELF)).isEmpty();
    }

    /** In Kubernetes the name of a pod comes back with another pod. */
    @Test
    void verdictIsForgottenWhenItsSubjectIsRemovedFromTheRoster() {
        declaredFailed();
        fixture.fuseTable.rosterReceived(GroupFixture.roster(2, 5), fixture.now);
        fixture.members.revised(fixture.now);
        fixture.verdicts.revised();
        assertThat(fixture.verdicts.all()).isEmpty();
    }
}
