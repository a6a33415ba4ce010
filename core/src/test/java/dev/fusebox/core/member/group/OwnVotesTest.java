package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.MemberFixtures;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Evidence.Vote;
import dev.fusebox.core.message.Evidence.Vouch;
import dev.fusebox.core.message.Evidence.Withdrawal;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Member 0 of sixteen is one of five observers of {@code subject}. */
class OwnVotesTest {
    private final GroupFixture fixture = new GroupFixture(16);
    private final int subject = Integer.parseInt(
            fixture.members.subjects().iterator().next().toString().substring(1));

    /** Returns the kinds of statements sent since the last call. */
    private List<Class<?>> said() {
        return said(MemberFixtures.empty(fixture.out));
    }

    private static List<Class<?>> said(List<Effect> effects) {
        return effects.stream()
                .filter(Effect.Report.class::isInstance)
                .<Class<?>>map(e -> ((Effect.Report) e).evidence().statement().getClass())
                .toList();
    }

    private Set<MemberId> fellows() {
        Set<MemberId> fellows = new HashSet<>(fixture.members.observersOf(m(subject)));
        fellows.remove(SELF);
        return fellows;
    }

    private void later(long milliseconds) {
        fixture.now += Nanos.ofMillis(milliseconds);
    }

    @Test
    void failureVoteIsSentOnceToTheOtherObserversAndToTheOperator() {
        fixture.silent(subject, 1);
        fixture.speak(subject);
        List<Effect> effects = MemberFixtures.empty(fixture.out);
        assertThat(said(effects)).containsExactly(Vote.class);
        assertThat(MemberFixtures.evidenceReceivers(effects)).hasSize(4).hasSameElementsAs(fellows());
        fixture.speak(subject);
        assertThat(said()).isEmpty();
    }

    @Test
    void observerWithdrawsItsVoteAsSoonAsItHearsTheSubjectAgain() {
        fixture.silent(subject, 1);
        fixture.speak(subject);
        fixture.heard(subject);
        said();
        fixture.speak(subject);
        assertThat(said()).containsExactly(Withdrawal.class);
        assertThat(fixture.ownVotes.votes(fixture.verdicts.of(m(subject)))).isFalse();
    }

    @Test
    void isolatedObserverCastsNoVoteAndWithdrawsItsEarlierVote() {
        fixture.silent(subject, 1);
        fixture.speak(subject, true);
        assertThat(said()).isEmpty();
        fixture.speak(subject, false);
        fixture.speak(subject, true);
        assertThat(said()).containsExactly(Vote.class, Withdrawal.class);
    }

    @Test
    void observerSendsOnlyOneWithdrawalWhenItsVoteIsWithdrawnTwice() {
        fixture.silent(subject, 1);
        fixture.speak(subject);
        said();
        fixture.ownVotes.withdraw(fixture.verdicts.of(m(subject)), fixture.now);
        fixture.ownVotes.withdraw(fixture.verdicts.of(m(subject)), fixture.now);
        assertThat(said()).containsExactly(Withdrawal.class);
    }

    @Test
    void observerThatHearsASuspectedSubjectVouchesForItAtMostFiveTimesASecond() {
        fixture.heard(subject);
        fixture.speak(subject);
        assertThat(said()).as("nobody doubts it").isEmpty();
        fixture.vote(subject, fellow());
        fixture.speak(subject);
        assertThat(said()).containsExactly(Vouch.class);
        later(199);
        fixture.heard(subject);
        fixture.speak(subject);
        assertThat(said()).isEmpty();
        later(1);
        fixture.speak(subject);
        assertThat(said()).containsExactly(Vouch.class);
    }

    /** The subject may have died since its last message. */
    @Test
    void observerProbesASubjectItHasNotHeardRecentlyBeforeVouchingForIt() {
        fixture.heard(subject);
        later(300);
        fixture.vote(subject, fellow());
        fixture.speak(subject);
        assertThat(said()).isEmpty();
        assertThat(fixture.asked).containsExactly(m(subject));
        fixture.heard(subject);
        fixture.speak(subject);
        assertThat(said()).containsExactly(Vouch.class);
    }

    @Test
    void objectionToAVerdictIsAVouchThatIsFloodedToAllMembers() {
        fixture.heard(subject);
        Evidence word = fixture.ownVotes.objection(m(subject));
        assertThat(word.flooded()).isTrue();
        assertThat(word.statement()).isInstanceOf(Vouch.class);
    }

    private int fellow() {
        return Integer.parseInt(fellows().iterator().next().toString().substring(1));
    }
}
