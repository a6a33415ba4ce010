package dev.fusebox.operator.health.suspicion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OpenFailureCasesTest {
    private static final List<Suspicion> NOTHING = List.of();
    private static final Suspicion DOUBT =
            new Suspicion("a", VerdictKind.VERDICT_UNSPECIFIED, 1, 4, 8_100, false, List.of());
    private static final Suspicion VERDICT = new Suspicion("a", VerdictKind.UNREACHABLE, 3, 4, 9_000, false, List.of());

    private final OpenFailureCases cases = new OpenFailureCases(List.of());
    private final Map<String, PodFact> pods = new HashMap<>(Map.of("a", pod(false)));
    private long nowNanos;

    private static PodFact pod(boolean ending) {
        return new TestingPod("a").ending(ending).fact();
    }

    private List<HealthEvent> in(long epoch, List<Suspicion> suspicions, String... back) {
        nowNanos += 1_000_000;
        return cases.update(epoch, suspicions, Set.of(back), pods, nowNanos, Instant.EPOCH);
    }

    @Test
    void suspicionEmitsOneEventAndOpensNoFailureCase() {
        assertThat(in(1, List.of(DOUBT))).containsExactly(new HealthEvent.Suspected("cart-a"));
        assertThat(in(1, List.of(DOUBT))).isEmpty();
        assertThat(cases.open()).isEmpty();
        assertThat(in(1, NOTHING)).isEmpty();
        assertThat(in(1, List.of(DOUBT))).hasSize(1);
    }

    @Test
    void verdictOpensOneFailureCaseWithTheVotesAtThatMoment() {
        assertThat(in(1, List.of(VERDICT))).hasSize(1).first().isInstanceOf(HealthEvent.Failed.class);
        assertThat(in(1, List.of(new Suspicion("a", VerdictKind.UNREACHABLE, 4, 4, 20_000, false, List.of()))))
                .isEmpty();
        assertThat(cases.open()).singleElement().satisfies(c -> {
            assertThat(c.votes()).isEqualTo(3);
            assertThat(c.levelMilli()).isEqualTo(9_000);
            assertThat(c.node()).isEqualTo("n1");
            assertThat(c.epoch()).isEqualTo(1);
        });
    }

    @Test
    void failureCaseOutlivesItsEpochAndClosesWhenTheMemberIsBack() {
        in(1, List.of(VERDICT));
        assertThat(in(2, NOTHING)).isEmpty();
        assertThat(cases.open()).hasSize(1);
        assertThat(in(2, NOTHING, "a")).hasSize(1).first().isInstanceOf(HealthEvent.Recovered.class);
        assertThat(cases.open()).isEmpty();
    }

    @Test
    void failureCaseStaysOpenWhileAReturnedMemberIsStillAccused() {
        in(1, List.of(VERDICT));
        assertThat(in(1, List.of(VERDICT), "a")).isEmpty();
        assertThat(cases.open()).hasSize(1);
    }

    @Test
    void terminatingPodClosesItsFailureCaseWithoutARecoveryEvent() {
        in(1, List.of(VERDICT));
        pods.put("a", pod(true));
        assertThat(in(1, NOTHING)).isEmpty();
        assertThat(cases.open()).isEmpty();
    }

    @Test
    void failureCaseDoesNotExpireWithAge() {
        in(1, List.of(VERDICT));
        nowNanos += TimeUnit.DAYS.toNanos(30);
        assertThat(in(2, List.of())).isEmpty();
        assertThat(cases.open()).hasSize(1);
    }

    @Test
    void recoveredMemberThatFailsInALaterEpochOpensANewFailureCase() {
        in(1, List.of(VERDICT));
        in(2, NOTHING, "a");
        assertThat(in(3, List.of(VERDICT))).hasSize(1);
        assertThat(cases.open())
                .singleElement()
                .satisfies(c -> assertThat(c.epoch()).isEqualTo(3));
    }

    @Test
    void failureCaseRestoredFromTheStatusEmitsNoSecondEvent() {
        Case stored = new Case("a", "cart-a", "n1", "Unreachable", 3, 4, 9_000, 1, 0, Instant.EPOCH, false, List.of());
        OpenFailureCases restored = new OpenFailureCases(List.of(stored));
        assertThat(restored.update(1, List.of(VERDICT), Set.of(), pods, 1, Instant.EPOCH))
                .isEmpty();
        assertThat(restored.open()).containsExactly(stored);
    }

    private static Suspicion voted(String... observers) {
        var vote = dev.fusebox.proto.v1.Vote.newBuilder()
                .setWeight(1)
                .setLevelMilli(9_000)
                .build();
        List<Evidence> votes = Stream.of(observers)
                .map(o -> Evidence.newBuilder().setObserver(o).setVote(vote).build())
                .toList();
        return new Suspicion("a", VerdictKind.UNREACHABLE, 3, 4, 9_000, false, votes);
    }

    private void observer(String uid, String node) {
        pods.put(uid, new TestingPod(uid).on(node).zone("z1").fact());
    }

    @Test
    void lateVotesAreAddedToAFailureCaseUntilItsEpochEnds() {
        observer("b", "n2");
        observer("c", "n3");
        in(1, List.of(voted("b")));
        assertThat(cases.open().get(0).voters()).containsExactly(new Vote("b", "n2", "z1", true));
        in(1, List.of(voted("b", "c")));
        assertThat(cases.open().get(0).voters()).extracting(Vote::node).containsExactly("n2", "n3");
        in(2, List.of(voted("b")));
        assertThat(cases.open().get(0).voters()).hasSize(2);
    }

    @Test
    void voteOfAnObserverThatIsItselfSuspectedDoesNotCount() {
        observer("b", "n2");
        in(1, List.of(voted("b"), new Suspicion("b", VerdictKind.VERDICT_UNSPECIFIED, 1, 4, 8_100, false, List.of())));
        assertThat(cases.open().get(0).voters())
                .singleElement()
                .satisfies(v -> assertThat(v.counts()).isFalse());
    }

    @Test
    void voteFromAPodOutsideTheGroupIsNotRecordedInAFailureCase() {
        in(1, List.of(voted("stranger")));
        assertThat(cases.open().get(0).voters()).isEmpty();
    }

    @Test
    void failureCaseIsWithdrawnWhenItsAccusersAreDiscredited() {
        in(1, List.of(VERDICT));
        cases.discredit(1, Set.of("a"));
        assertThat(cases.open()).isEmpty();
        assertThat(in(1, NOTHING)).isEmpty();
    }

    @Test
    void discreditingAccusersKeepsAFailureCaseOfAnEarlierEpoch() {
        in(1, List.of(VERDICT));
        in(2, NOTHING);
        cases.discredit(2, Set.of("a"));
        assertThat(cases.open()).hasSize(1);
    }
}
