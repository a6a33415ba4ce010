package dev.fusebox.operator.health.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.Case;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.Vote;
import dev.fusebox.proto.v1.Withdrawal;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AgentStatesTest {
    private static final String GROUP = "shop/cart";

    private final AgentStates agentStates = new AgentStates();

    private static GroupReport report(String group, long epoch, FuseState fuse) {
        return GroupReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setGroup(group).setEpoch(epoch))
                .setFuse(fuse)
                .build();
    }

    private void attach(GroupReport... groups) {
        AgentHello.Builder hello = AgentHello.newBuilder().setMember("a").setNamespace("shop");
        for (GroupReport group : groups) {
            hello.addGroups(group);
        }
        agentStates.attached(hello.build(), 1);
    }

    @Test
    void burntOlderEpochsInAHelloDoNotReplaceTheAgentsCurrentEpoch() {
        attach(
                report(GROUP, 3, FuseState.INTACT),
                report(GROUP, 1, FuseState.BURNT),
                report(GROUP, 2, FuseState.BURNT));
        assertThat(agentStates.epochOf("a", GROUP)).isEqualTo(3);
        assertThat(agentStates.report("a", GROUP).orElseThrow().getFuse()).isEqualTo(FuseState.INTACT);
        assertThat(agentStates.burn("a", epoch(1))).isPresent();
        assertThat(agentStates.burn("a", epoch(2))).isPresent();
        assertThat(agentStates.burn("a", epoch(3))).isEmpty();
    }

    @Test
    void agentsBurnReportIsKeptAfterItMovesToTheNextEpoch() {
        attach(report(GROUP, 1, FuseState.INTACT));
        assertThat(agentStates.report("a", report(GROUP, 1, FuseState.BURNT))).isTrue();
        assertThat(agentStates.report("a", report(GROUP, 2, FuseState.FORMING))).isTrue();
        assertThat(agentStates.epochOf("a", GROUP)).isEqualTo(2);
        assertThat(agentStates.burn("a", epoch(1))).isPresent();
    }

    @Test
    void agentsReportAboutAGroupInAnotherNamespaceIsIgnored() {
        attach(report("bank/vault", 9, FuseState.BURNT));
        assertThat(agentStates.epochOf("a", "bank/vault")).isZero();
    }

    @Test
    void agentsReportForAnEpochOlderThanItsCurrentOneIsRefused() {
        attach(report(GROUP, 2, FuseState.INTACT));
        assertThat(agentStates.report("a", report(GROUP, 1, FuseState.INTACT))).isFalse();
        assertThat(agentStates.epochOf("a", GROUP)).isEqualTo(2);
    }

    @Test
    void reportFromAnAgentThatNeverAttachedIsRefused() {
        assertThat(agentStates.report("stranger", report(GROUP, 1, FuseState.BURNT)))
                .isFalse();
    }

    @Test
    void forgettingAGroupDropsItsReportsAndReturnsItsHighestEpoch() {
        attach(
                report(GROUP, 4, FuseState.INTACT),
                report(GROUP, 3, FuseState.BURNT),
                report("shop/till", 1, FuseState.INTACT));
        assertThat(agentStates.forgetGroup(GROUP)).isEqualTo(4);
        assertThat(agentStates.epochOf("a", GROUP)).isZero();
        assertThat(agentStates.burn("a", epoch(3))).isEmpty();
        assertThat(agentStates.epochOf("a", "shop/till")).isEqualTo(1);
    }

    private static Evidence.Builder statement(String observer, long epoch) {
        return Evidence.newBuilder()
                .setGroupEpoch(epoch(epoch))
                .setObserver(observer)
                .setSubject("b");
    }

    private static Evidence vote(String observer, long epoch) {
        return statement(observer, epoch)
                .setVote(Vote.newBuilder().setWeight(1))
                .build();
    }

    @Test
    void voteIsKeptUntilItsObserverWithdrawsIt() {
        attach(report(GROUP, 1, FuseState.INTACT));
        assertThat(agentStates.report("a", vote("a", 1))).isTrue();
        assertThat(agentStates.votes("a", epoch(1)))
                .extracting(Evidence::getSubject)
                .containsExactly("b");
        agentStates.report(
                "a",
                statement("a", 1).setWithdrawal(Withdrawal.getDefaultInstance()).build());
        assertThat(agentStates.votes("a", epoch(1))).isEmpty();
    }

    @Test
    void voteInAnotherObserversNameAboutItselfOrForAnotherEpochIsRefused() {
        attach(report(GROUP, 2, FuseState.INTACT));
        assertThat(agentStates.report("a", vote("c", 2))).isFalse();
        assertThat(agentStates.report(
                        "a", vote("a", 2).toBuilder().setSubject("a").build()))
                .isFalse();
        assertThat(agentStates.report("a", vote("a", 1))).isFalse();
        assertThat(agentStates.report("a", vote("a", 3))).isFalse();
    }

    @Test
    void agentsVotesAreDroppedWhenItEntersTheNextEpoch() {
        attach(report(GROUP, 1, FuseState.INTACT));
        agentStates.report("a", vote("a", 1));
        agentStates.report("a", report(GROUP, 2, FuseState.FORMING));
        assertThat(agentStates.votes("a", epoch(1))).isEmpty();
        assertThat(agentStates.votes("a", epoch(2))).isEmpty();
    }

    @Test
    void probeResultIsBackdatedByTheDurationThatTheAgentReports() {
        attach(report(GROUP, 1, FuseState.INTACT));
        CaseReport lost = CaseReport.newBuilder()
                .setSubject("b")
                .setForMilliseconds(3_000)
                .build();
        agentStates.report("a", lost, 10_000_000_000L);
        assertThat(agentStates.probed("a", "b"))
                .contains(new AgentStates.ProbeResult(false, 7_000_000_000L, 10_000_000_000L));
    }

    @Test
    void onlyTheLatestBurnsOfEachGroupAreKept() {
        attach(report("shop/other", 1, FuseState.BURNT));
        for (long number = 1; number <= 300; number++) {
            agentStates.report("a", report(GROUP, number, FuseState.BURNT));
        }

        assertThat(LongStream.rangeClosed(1, 300)
                        .filter(number -> agentStates.burn("a", epoch(number)).isPresent()))
                .containsExactly(297L, 298L, 299L, 300L);
        assertThat(agentStates.burn(
                        "a", epoch(1).toBuilder().setGroup("shop/other").build()))
                .isPresent();
    }

    @Test
    void olderBurnsInAHelloDoNotDisplaceThatOfTheCurrentEpoch() {
        attach(LongStream.of(9, 1, 2, 3, 4, 5)
                .mapToObj(number -> report(GROUP, number, FuseState.BURNT))
                .toArray(GroupReport[]::new));

        assertThat(agentStates.burn("a", epoch(9))).isPresent();
    }

    @Test
    void newProbeResultOfAPodThatWasProbedLongAgoOutlastsThoseOfFormerPods() {
        attach();
        probe("b");
        IntStream.range(1, Case.MAX_OPEN).forEach(number -> probe("former-" + number));
        probe("b");
        probe("c");

        assertThat(agentStates.probed("a", "b")).isPresent();
    }

    private void probe(String subject) {
        agentStates.report("a", CaseReport.newBuilder().setSubject(subject).build(), 1);
    }

    private static GroupEpoch epoch(long number) {
        return GroupEpoch.newBuilder().setGroup(GROUP).setEpoch(number).build();
    }
}
