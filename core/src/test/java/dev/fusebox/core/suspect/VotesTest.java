package dev.fusebox.core.suspect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.Quorum;
import dev.fusebox.core.cut.VoteCount;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Observers a, b and c, each on a node of its own, speak about s. */
class VotesTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final MemberId C = new MemberId("c");
    private static final MemberId S = new MemberId("s");
    private static final Map<MemberId, String> NODES = Map.of(A, "1", B, "2", C, "3");
    private static final Set<MemberId> OBSERVERS = Set.of(A, B, C);

    private final Votes votes = new Votes();
    private long sequence;

    private boolean hear(MemberId observer, Evidence.Statement statement) {
        return votes.record(evidence(observer, ++sequence, statement), 0);
    }

    private static Evidence evidence(MemberId observer, long sequence, Evidence.Statement statement) {
        return new Evidence(new GroupEpoch("g", 1), observer, S, sequence, 0, statement);
    }

    private static Evidence.Vote vote() {
        return new Evidence.Vote(9_000, 1);
    }

    private VoteCount count(MemberId... unreachable) {
        return votes.count(OBSERVERS, Quorum.of(OBSERVERS, NODES), Set.of(unreachable), NODES, 0);
    }

    @Test
    void onlyTheNewestVoteOrWithdrawalOfEachObserverCounts() {
        hear(A, vote());
        hear(B, vote());
        assertThat(votes.voters()).containsExactly(A, B);
        assertThat(votes.record(evidence(A, sequence + 1, new Evidence.Withdrawal()), 0))
                .isTrue();
        assertThat(votes.record(evidence(A, sequence, vote()), 0))
                .as("an older one")
                .isFalse();
        assertThat(votes.voters()).containsExactly(B);
    }

    @Test
    void forgettingAnObserverDiscardsItsVoteAndResetsItsSequenceNumbers() {
        hear(A, vote());
        votes.forget(A);
        assertThat(votes.voters()).isEmpty();
        assertThat(votes.record(evidence(A, 1, vote()), 0)).isTrue();
    }

    @Test
    void vouchForASubjectExpiresAfter600Milliseconds() {
        hear(A, new Evidence.Vouch());
        assertThat(votes.vouchers(599_999_999)).containsExactly(A);
        assertThat(votes.vouchEndsNanos(0)).isEqualTo(600_000_000);
        assertThat(votes.vouchers(600_000_000)).isEmpty();
    }

    @Test
    void voteFromAMemberThatIsNotAnObserverOfTheSubjectIsNotCounted() {
        hear(new MemberId("x"), vote());
        assertThat(count().votes()).isZero();
    }

    /** The observer is probably dead, and its missing vote must not protect a subject that failed with it. */
    @Test
    void unreachableObserverCountsAsAnImplicitVoteOnlyBesideAnExplicitVote() {
        assertThat(count(C).votes()).isZero();
        hear(A, vote());
        assertThat(count(C).votes()).isEqualTo(2);
        assertThat(count(C).explicitVoters()).containsExactly(A);
    }

    @Test
    void votesAndVouchesOfAnUnreachableObserverAreDisregarded() {
        hear(A, vote());
        hear(C, new Evidence.Vouch());
        assertThat(count().vouchers()).containsExactly(C);
        assertThat(count(C).vouchers()).isEmpty();
        assertThat(count(A).votes()).isZero();
    }

    @Test
    void duplicateVouchIsIgnoredAndDoesNotExtendTheExpiryOfTheFirst() {
        Evidence vouch = evidence(A, 1, new Evidence.Vouch());
        assertThat(votes.record(vouch, 100)).isTrue();
        assertThat(votes.record(vouch, 200)).isFalse();
        assertThat(votes.of(A)).contains(vouch);
        assertThat(votes.vouchers(99 + Votes.VOUCH_LIFE_NANOS)).containsExactly(A);
        assertThat(votes.vouchers(100 + Votes.VOUCH_LIFE_NANOS)).isEmpty();
    }

    @Test
    void expiredVouchSchedulesNoFurtherExpiryDeadline() {
        hear(A, new Evidence.Vouch());
        assertThat(votes.vouchEndsNanos(Votes.VOUCH_LIFE_NANOS)).isEqualTo(Nanos.NEVER);
    }

    @Test
    void voteAgainstASubjectIsNotCountedAsAVouchForIt() {
        hear(A, vote());
        assertThat(votes.vouchers(0)).isEmpty();
        assertThat(votes.vouchEndsNanos(0)).isEqualTo(Nanos.NEVER);
    }
}
