package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the operator sends to an agent that holds a group without being a member. */
class DismissalsTest {
    private static final String REMOVED = "GROUP_REMOVED";
    private static final GroupReport INTACT = groupReport(1, 1, FuseState.INTACT);
    private final VirtualCluster cluster = VirtualCluster.intact(3);

    /** Evaluates twice, and returns the kinds of the messages for the agent, except its readiness rules. */
    private List<String> sentTo(int number) {
        cluster.pushes.clear();
        cluster.run(100);
        cluster.run(100);
        return cluster.pushes.stream()
                .filter(push -> push.uid().equals(uid(number)))
                .map(AgentPush::message)
                .filter(message -> !message.hasReadiness())
                .map(message -> message.hasFact()
                        ? message.getFact().getKind().name()
                        : message.getBodyCase().name())
                .toList();
    }

    private void deselect(int number) {
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> TestingPod.like(pod).labels(Map.of()).fact());
    }

    private void delete(int number) {
        cluster.pods.remove(uid(number));
        cluster.agentStates.forget(uid(number));
    }

    private void burnForSecond() {
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(100);
    }

    private void reformWithoutSecond() {
        burnForSecond();
        cluster.run(100);
        cluster.run(3_000);
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembersCount()).isEqualTo(2);
    }

    @Test
    void agentIsDismissedWhenItsPodTerminatesAndAgainWhenThePodIsGone() {
        cluster.pod(1, true, true);
        assertThat(sentTo(1)).containsExactly("POD_LEFT", REMOVED);
        delete(1);
        assertThat(sentTo(1)).containsExactly("POD_GONE", REMOVED);
    }

    @Test
    void agentOfADeletedPodIsDismissedAgainWhenItReconnects() {
        delete(1);
        assertThat(sentTo(1)).containsExactly("POD_GONE", REMOVED);
        cluster.attach(1, INTACT);
        assertThat(sentTo(1)).containsExactly("POD_GONE", REMOVED);
    }

    @Test
    void agentOfADeselectedPodIsDismissedAgainWhenItReconnects() {
        deselect(1);
        assertThat(sentTo(1)).containsExactly(REMOVED);
        cluster.attach(1, INTACT);
        assertThat(sentTo(1)).containsExactly(REMOVED);
    }

    @Test
    void agentOfATerminatingPodIsNotifiedOfItsPlannedLeaveWhenItReconnects() {
        cluster.pod(1, true, true);
        cluster.run(100);
        cluster.attach(1, INTACT);
        assertThat(sentTo(1)).containsExactly("POD_LEFT", REMOVED);
    }

    @Test
    void deselectedPodIsRemovedFromItsGroupEvenAfterABurn() {
        burnForSecond();
        deselect(1);
        assertThat(sentTo(1)).containsExactly(REMOVED);
    }

    @Test
    void terminatingPodIsNotRemovedFromABurntEpoch() {
        burnForSecond();
        cluster.pod(1, true, true);
        assertThat(sentTo(1)).containsExactly("POD_LEFT");
    }

    @Test
    void agentOfAnUnknownPodIsDismissedOnlyAfterAGracePeriodForTheWatch() {
        cluster.attach(7, INTACT);
        cluster.attach(8, INTACT);
        assertThat(sentTo(7)).isEmpty();
        cluster.pod(8, true, false);
        cluster.run(34_800);
        assertThat(sentTo(7)).containsExactly(REMOVED);
        assertThat(cluster.pushes).hasSize(1);
    }

    @Test
    void memberLeftOutOfAnEpochIsDismissedOnlyWhenItsGroupIsDeleted() {
        reformWithoutSecond();
        assertThat(cluster.pushes).noneMatch(push -> push.message().hasGroupRemoved());
        assertThat(cluster.controller.removed())
                .filteredOn(push -> push.message().hasGroupRemoved())
                .map(AgentPush::uid)
                .containsExactlyInAnyOrder(uid(0), uid(1), uid(2));
    }

    @Test
    void agentThatMissedABurnGetsTheNewRosterOnItsNextContact() {
        reformWithoutSecond();
        assertThat(sentTo(1)).isEmpty();
        cluster.agentStates.onContact(uid(1), cluster.nowNanos);
        assertThat(sentTo(1)).containsExactly("ROSTER");
    }

    @Test
    void deletingAFailedPodIsNotReportedAsAPlannedLeave() {
        cluster.accuse(1, 1, 1, VerdictKind.APPLICATION_FAILED);
        burnForSecond();
        cluster.pod(1, true, true);
        cluster.pod(2, true, true);
        cluster.run(100);
        assertThat(cluster.controller.drainEvents())
                .filteredOn(HealthEvent.Left.class::isInstance)
                .containsExactly(new HealthEvent.Left("cart-2"));
    }

    @Test
    void memberThatMissedTheBurnIsNotNotifiedThatItsPeersLeft() {
        burnForSecond();
        cluster.pod(0, true, true);
        assertThat(sentTo(1)).isEmpty();
        assertThat(cluster.pushes).map(AgentPush::uid).containsExactly(uid(0), uid(2));
    }

    @Test
    void dismissalSaysWhetherThePodWasDeselectedOrTheGroupDeleted() {
        deselect(1);
        cluster.run(100);
        assertThat(cluster.pushes)
                .map(push -> push.message().getGroupRemoved().getReason())
                .contains(GroupRemoved.Reason.NOT_SELECTED);
        assertThat(cluster.controller.removed())
                .filteredOn(push -> !push.message().hasReadiness())
                .map(push -> push.message().getGroupRemoved().getReason())
                .containsOnly(GroupRemoved.Reason.GROUP_DELETED);
    }
}
