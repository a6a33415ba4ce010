package dev.fusebox.core.cut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row once as it just applies and once as it just does not, then their order. K' = 5, H = 4, L = 2 unless said. */
class VerdictTableTest {
    private static final long MS = 1_000_000L;

    /** A situation in which nothing applies, changed one fact at a time. */
    private static final class Facts {
        private boolean silent;
        private boolean left;
        private Optional<String> selfReport = Optional.empty();
        private Optional<String> reported = Optional.empty();
        private int votes;
        private int size = 5;
        private int high = 4;
        private int low = 2;
        private int explicit = 2;
        private boolean vouched;
        private boolean vouchesVoid;
        private long sinceQuorum;
        private boolean silentToMe = true;
        private long sinceUnanswered;
        private long suspicionTimeout = 250 * MS;

        Facts silent() {
            silent = true;
            return this;
        }

        Facts left() {
            left = true;
            return this;
        }

        Facts selfReport() {
            selfReport = Optional.of("lifeline closed");
            return this;
        }

        Facts reported() {
            reported = Optional.of("NODE_GONE n1");
            return this;
        }

        Facts votes(int count) {
            votes = count;
            explicit = count;
            return this;
        }

        Facts explicit(int count) {
            explicit = count;
            return this;
        }

        Facts heardByMe() {
            silentToMe = false;
            return this;
        }

        Facts quorum(int k, int h, int l) {
            size = k;
            high = h;
            low = l;
            return this;
        }

        Facts vouched() {
            vouched = true;
            return this;
        }

        Facts vouchesVoid() {
            vouchesVoid = true;
            return this;
        }

        Facts sinceQuorum(long milliseconds) {
            sinceQuorum = milliseconds * MS;
            return this;
        }

        Facts sinceUnanswered(long milliseconds) {
            sinceUnanswered = milliseconds * MS;
            return this;
        }

        Facts suspicionTimeout(long milliseconds) {
            suspicionTimeout = milliseconds * MS;
            return this;
        }

        VerdictInput situation() {
            Set<MemberId> voters = IntStream.range(0, explicit)
                    .mapToObj(i -> new MemberId("o" + i))
                    .collect(Collectors.toSet());
            Set<MemberId> vouchers = vouched ? Set.of(new MemberId("v")) : Set.of();
            return new VerdictInput(
                    silent,
                    new VerdictInput.Reports(left, selfReport, reported),
                    silentToMe,
                    new VerdictInput.Tally(
                            new VoteCount(votes, new Quorum(size, false, high, low), voters, vouchers),
                            vouchesVoid,
                            sinceQuorum,
                            sinceUnanswered),
                    suspicionTimeout);
        }

        Optional<VerdictTable.Ruling> ruling() {
            return VerdictTable.judge(situation());
        }

        Optional<VerdictKind> verdict() {
            return ruling().flatMap(VerdictTable.Ruling::verdict);
        }
    }

    private static Facts facts() {
        return new Facts();
    }

    @Test
    void verdictTableGivesNoRulingForAHealthyMember() {
        assertThat(facts().ruling()).isEmpty();
    }

    @Test
    void silentEvaluatorReachesNoVerdictWhateverTheEvidence() {
        Facts everything =
                facts().silent().left().selfReport().reported().votes(5).sinceQuorum(9_000);
        assertThat(everything.ruling()).isPresent();
        assertThat(everything.verdict()).isEmpty();
        Facts votes = facts().silent().votes(5).sinceQuorum(9_000).sinceUnanswered(9_000);
        assertThat(votes.ruling()).isPresent();
        assertThat(votes.verdict()).isEmpty();
    }

    @Test
    void plannedLeaveGivesTheVerdictLeftDespiteAnyEvidenceOfFailure() {
        assertThat(facts().left().verdict()).contains(VerdictKind.LEFT);
        assertThat(facts().left()
                        .selfReport()
                        .reported()
                        .votes(5)
                        .sinceQuorum(9_000)
                        .verdict())
                .contains(VerdictKind.LEFT);
    }

    @Test
    void selfReportedFailureGivesApplicationFailedAheadOfVotesAndOperatorReports() {
        assertThat(facts().selfReport().reported().votes(5).sinceQuorum(9_000).verdict())
                .contains(VerdictKind.APPLICATION_FAILED);
        assertThat(facts().selfReport().ruling().orElseThrow().detail()).isEqualTo("lifeline closed");
    }

    @Test
    void failureReportedByTheOperatorIsAVerdictWithoutVotesAndDespiteVouches() {
        assertThat(facts().reported().votes(5).vouched().sinceQuorum(9_000).verdict())
                .contains(VerdictKind.REPORTED);
        assertThat(facts().reported().ruling().orElseThrow().detail()).isEqualTo("NODE_GONE n1");
    }

    @ParameterizedTest
    @CsvSource({"1,", "2, LINK_DEGRADED", "4, LINK_DEGRADED", "5, LINK_DEGRADED"})
    void votesAtTheLowThresholdOrAbovePlusAVouchGiveTheVerdictLinkDegraded(int votes, VerdictKind expected) {
        assertThat(facts().votes(votes)
                        .vouched()
                        .sinceQuorum(9_000)
                        .sinceUnanswered(9_000)
                        .verdict())
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void vouchWithoutVotesGivesNoVerdictEvenIfTheLowThresholdIsZero() {
        assertThat(facts().quorum(0, 2, 0).vouched().verdict()).isEmpty();
    }

    @Test
    void lowThresholdVotesGiveUnreachableOnceOwnFailedProbesVoidTheVouches() {
        Facts doubted = facts().votes(2).vouched().vouchesVoid();
        assertThat(doubted.sinceUnanswered(249).verdict()).isEmpty();
        assertThat(doubted.sinceUnanswered(250).verdict()).contains(VerdictKind.UNREACHABLE);
        assertThat(facts().votes(1).vouched().vouchesVoid().sinceQuorum(9_000).verdict())
                .isEmpty();
    }

    @Test
    void ownFailedProbesDoNotSpeedUpAVerdictWhenNoObserverVouches() {
        assertThat(facts().votes(2)
                        .vouchesVoid()
                        .sinceQuorum(1_000)
                        .sinceUnanswered(1_000)
                        .verdict())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, 250, UNREACHABLE", "5, 250, UNREACHABLE", "4, 249,", "3, 1499,"})
    void highThresholdVotesHeldForTheSuspicionTimeoutGiveTheVerdictUnreachable(
            int votes, long milliseconds, VerdictKind expected) {
        assertThat(facts().votes(votes)
                        .sinceQuorum(milliseconds)
                        .sinceUnanswered(milliseconds)
                        .verdict())
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"2, 1500, UNREACHABLE", "3, 1500, UNREACHABLE", "2, 1499,", "1, 9000,"})
    void lowThresholdVotesUnansweredForTheUnstableTimeoutGiveTheVerdictUnreachable(
            int votes, long milliseconds, VerdictKind expected) {
        assertThat(facts().votes(votes)
                        .sinceQuorum(9_000)
                        .sinceUnanswered(milliseconds)
                        .verdict())
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 250, UNREACHABLE", "1, 1, 249,", "2, 1, 1499,"})
    void singleVoteGivesTheVerdictUnreachableWhenTheSubjectHasOnlyOneObserver(
            int size, int votes, long milliseconds, VerdictKind expected) {
        Facts small = facts().quorum(size, 2, 1).votes(votes);
        assertThat(small.sinceQuorum(milliseconds).sinceUnanswered(milliseconds).verdict())
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void voteOfTheOnlyObserverPlusAVouchGivesTheVerdictLinkDegraded() {
        assertThat(facts().quorum(1, 2, 1).votes(1).vouched().sinceQuorum(9_000).verdict())
                .contains(VerdictKind.LINK_DEGRADED);
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "2, false", "4, false"})
    void verdictIsUncorroboratedWithFewerThanTwoExplicitVoters(int explicit, boolean uncorroborated) {
        Facts declaredFailed = facts().votes(4).explicit(explicit).sinceQuorum(250);
        assertThat(declaredFailed.ruling().orElseThrow().uncorroborated()).isEqualTo(uncorroborated);
    }

    @Test
    void verdictReachedBelowTheFullQuorumIsMarkedUncorroborated() {
        Facts slowly = facts().votes(3).sinceUnanswered(1_500);
        assertThat(slowly.ruling().orElseThrow().uncorroborated()).isTrue();
    }

    @Test
    void verdictDetailStatesHowManyOfThePossibleVotesWereCast() {
        assertThat(facts().votes(4).sinceQuorum(250).ruling().orElseThrow().detail())
                .isEqualTo("4 of 5 votes");
    }

    @Test
    void votesOfOthersGiveNoVerdictWhileTheEvaluatorStillHearsTheSubject() {
        assertThat(facts().votes(5)
                        .heardByMe()
                        .sinceQuorum(9_000)
                        .sinceUnanswered(9_000)
                        .verdict())
                .isEmpty();
        Facts pair = facts().quorum(1, 2, 1).votes(1).heardByMe();
        assertThat(pair.sinceUnanswered(9_000).verdict()).isEmpty();
    }

    /** A suspicion timeout of five seconds applies to every row. Without a quorum, isolation comes first. */
    @ParameterizedTest
    @CsvSource({"2, 5, 6000", "4, 5, 5000", "1, 1, 5000"})
    void verdictWaitsForALongSuspicionTimeoutWhateverTheQuorumSize(int votes, int size, long due) {
        Facts patient = facts().suspicionTimeout(5_000)
                .quorum(size, size == 1 ? 2 : 4, size == 1 ? 1 : 2)
                .votes(votes);
        assertThat(patient.sinceQuorum(due - 1).sinceUnanswered(due - 1).verdict())
                .isEmpty();
        assertThat(patient.sinceQuorum(due).sinceUnanswered(due).verdict()).contains(VerdictKind.UNREACHABLE);
    }
}
