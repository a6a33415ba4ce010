package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which pods concern a group: those that it selects, or selected once. */
class ManagedGroupTest {
    private static final GroupSpec CART = new TestingSpec().spec();

    private final ClusterFacts facts = new ClusterFacts();

    private ManagedGroup group(Case... open) {
        return new ManagedGroup(
                CART,
                new RestoredStatus(
                        new EpochState(1, Fuse.INTACT),
                        List.of(),
                        List.of(open),
                        TimeLost.NONE,
                        false,
                        Optional.empty(),
                        Attempts.EMPTY),
                facts.podsIn(CART.namespace()),
                new AgentStates(),
                0);
    }

    private PodFact there(TestingPod pod) {
        PodFact fact = pod.fact();
        facts.pod(fact);
        return fact;
    }

    private static TestingPod pod(String uid) {
        return new TestingPod(uid).labels(Map.of("app", "cart"));
    }

    private static TestingPod other(String uid) {
        return new TestingPod(uid).labels(Map.of("app", "other"));
    }

    @Test
    void newGroupTracksTheExistingPodsThatMatchItsSelector() {
        there(pod("a"));
        there(other("b"));
        assertThat(group().pods(facts)).extracting(PodFact::uid).containsExactly("a");
    }

    @Test
    void groupTracksALaterPodOnlyIfLabelsAndNamespaceMatch() {
        ManagedGroup group = group();
        assertThat(group.concerns(there(pod("a")))).isTrue();
        assertThat(group.concerns(there(other("b")))).isFalse();
        assertThat(group.concerns(there(pod("c").in("elsewhere")))).isFalse();
        assertThat(group.pods(facts)).extracting(PodFact::uid).containsExactly("a");
    }

    @Test
    void groupSeesThatATrackedPodHasBegunToTerminate() {
        there(pod("a"));
        ManagedGroup group = group();
        there(pod("a").ending(true));
        assertThat(group.pods(facts)).singleElement().matches(PodFact::ending);
    }

    @Test
    void groupKeepsTrackingADeselectedPodUntilItIsDeleted() {
        there(pod("a"));
        ManagedGroup group = group();
        assertThat(group.concerns(there(other("a")))).isTrue();
        group.podGone("a");
        assertThat(group.podUids()).isEmpty();
    }

    @Test
    void groupTracksAnUnselectedPodThatHasAnOpenFailureCase() {
        there(other("a"));
        Case open = new Case("a", "cart-a", "n1", "Unreachable", 2, 4, 9_000, 1, 0, Instant.EPOCH, false, List.of());
        assertThat(group(open).pods(facts)).extracting(PodFact::uid).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"true, 0, PROGRESSING", "true, 5000, NO_MEMBER_NAMED", "false, 0, NO_MEMBER_NAMED"})
    void longPauseIsShownUnlessTheGroupIsAServerWithoutASignOfAHang(
            boolean server, long hangMillis, ProgressReport.State shown) {
        there(pod("a"));
        ManagedGroup group = group();
        group.updateSpec(server ? new TestingSpec().groupReadiness().spec() : CART, List.of());
        ProgressReport pause = ProgressReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(1))
                .setState(ProgressReport.State.NO_MEMBER_NAMED)
                .setHangMilliseconds(hangMillis)
                .build();

        group.onProgress("a", pause, 0);
        group.controller().evaluate(group.pods(facts), Set.of(), 0, Instant.EPOCH);
        group.publishIfDue(group.state().orElseThrow(), 0);

        assertThat(group.published().orElseThrow().progress().getState()).isEqualTo(shown);
    }

    @Test
    void stepReportEndsAnInterruptionOnlyIfItComesFromAMember() {
        there(pod("a"));
        TimeLost.Interruption ongoing = new TimeLost.Interruption(Instant.EPOCH, 1, 4, TimeLost.End.STEP);
        TimeLost lost = TimeLost.NONE.with(Optional.of(ongoing));
        RestoredStatus stored = new RestoredStatus(
                new EpochState(2, Fuse.INTACT), List.of(), List.of(), lost, false, Optional.empty(), Attempts.EMPTY);
        ManagedGroup group = new ManagedGroup(CART, stored, facts.podsIn(CART.namespace()), new AgentStates(), 0);
        ProgressReport step = ProgressReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(2))
                .setStep(1)
                .build();

        assertThat(group.onProgress("stranger", step, 0)).isFalse();
        group.controller().evaluate(group.pods(facts), Set.of(), 0, Instant.ofEpochSecond(5));
        assertThat(group.onProgress("a", step, 0)).isTrue();
        group.controller().evaluate(group.pods(facts), Set.of(), 0, Instant.ofEpochSecond(7));

        assertThat(group.state().orElseThrow().timeLost().memberSeconds()).isEqualTo(28);
    }

    @Test
    void groupThatHasWaitedTwentySecondsIsEvaluatedOnlyOncePerSecond() {
        ManagedGroup group = group();
        group.controller().evaluate(List.of(), Set.of(), 0, Instant.EPOCH);
        GroupState waiting = group.state().orElseThrow();
        group.publishIfDue(waiting, 0);
        group.publishIfDue(waiting, 19_000_000_000L);
        assertThat(group.periodTicks()).isOne();
        group.publishIfDue(waiting, 20_000_000_000L);
        assertThat(group.periodTicks()).isEqualTo(TickSchedule.TICKS_PER_SECOND);
    }
}
