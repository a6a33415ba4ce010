package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A group needs all three of its pods, and says for each why it waits. */
class WaitReasonTest {
    private static final String NEVER_CONNECTED =
            "its agent runs, but has not yet connected to the operator on TCP 7443";
    private static final String NOT_SCHEDULED = "it is not scheduled to a node";
    private static final int GRACE_MILLISECONDS = 30_000;

    private static VirtualCluster needingAll(VirtualCluster cluster) {
        cluster.controller.spec(new TestingSpec()
                .minMembers(3)
                .detection(Detection.newBuilder().setStartupGraceSeconds(30).build())
                .spec());
        return cluster;
    }

    /** Returns a cluster in which the agent of pod 2 has not attached. */
    private static VirtualCluster withoutPod2() {
        VirtualCluster cluster = needingAll(new VirtualCluster().pods(3));
        cluster.attach(0);
        cluster.attach(1);
        return cluster;
    }

    private static void change(VirtualCluster cluster, int number, UnaryOperator<TestingPod> change) {
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> change.apply(TestingPod.like(pod)).fact());
    }

    private static Arguments row(String reason, Consumer<VirtualCluster> cause) {
        return Arguments.of(reason, cause);
    }

    static Stream<Arguments> reasons() {
        return Stream.of(
                row("it has no agent; see the condition MembersInjected", c -> c.pod(2, false, false)),
                row(NOT_SCHEDULED, c -> change(c, 2, pod -> pod.on("").address(""))),
                row(
                        "the kubelet's reason",
                        c -> c.pods.computeIfPresent(
                                uid(2),
                                (uid, pod) -> pod.withDiagnosis(
                                        Kind.AGENT_NOT_RUNNING, Optional.of("the kubelet's reason")))),
                row(NEVER_CONNECTED, c -> {}),
                row("its agent was connected to the operator, but is not now", c -> {
                    c.attach(2);
                    c.agentStates.detached(uid(2), c.nowNanos);
                }),
                row("it has no IP address yet", c -> {
                    c.attach(2);
                    change(c, 2, pod -> pod.address(""));
                }),
                row("its application has failed, and has not started again", c -> {
                    c.attach(2);
                    c.applicationFailed(2);
                }),
                row("its application has finished", c -> {
                    c.attach(2);
                    c.agentStates.application(uid(2), ApplicationState.APPLICATION_FINISHED);
                }));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("reasons")
    void statusAndEventNameTheReasonWhyAPodIsNotReady(String reason, Consumer<VirtualCluster> cause) {
        VirtualCluster cluster = withoutPod2();
        cause.accept(cluster);
        cluster.run(100);

        String expected = "1 of 3 members: cart-2 (" + reason + ")";
        assertThat(cluster.run(GRACE_MILLISECONDS).waitingFor()).isEqualTo(expected);
        assertThat(cluster.controller.drainEvents()).containsExactly(new HealthEvent.Waits(expected));
    }

    @Test
    void podsWithDifferentReasonsAreEachNamedWithTheirOwn() {
        VirtualCluster cluster = needingAll(new VirtualCluster().pods(3));
        change(cluster, 1, pod -> pod.on(""));

        assertThat(cluster.run(100).waitingFor())
                .isEqualTo(
                        "3 of 3 members: cart-0, cart-2 (" + NEVER_CONNECTED + ") and cart-1 (" + NOT_SCHEDULED + ")");
    }

    @Test
    void podAtTheBarrierDoesNotHideAnotherPodThatTheGroupNeeds() {
        VirtualCluster cluster = withoutPod2();
        change(cluster, 1, pod -> pod.command(new CommandFact(true, false, false, Optional.empty())));
        cluster.agentStates.supervisors(uid(1), SupervisorReports.getDefaultInstance());

        assertThat(cluster.run(100).waitingFor())
                .isEqualTo("cart-1 (the application's container has not started) and cart-2 (" + NEVER_CONNECTED + ")");
    }

    @Test
    void memberThatMissedTheBurnIsNamedAsSilentAndThenAsOutOfReach() {
        VirtualCluster cluster = needingAll(VirtualCluster.intact(3));
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.accuse(0, 1, 1);
        cluster.vote(0, 1, 1);
        assertThat(cluster.run(100).waitingFor()).endsWith("cart-1 (its agent has not reported the burn yet)");

        cluster.probes(0, 1, false);

        assertThat(cluster.run(100).waitingFor())
                .endsWith("cart-1 (the other members cannot reach its agent on TCP 7946)");
    }

    @Test
    void newLeaderDoesNotClaimThatAnAgentNeverConnectedToAnEarlierOne() {
        VirtualCluster cluster = needingAll(new VirtualCluster(new EpochState(4, Fuse.BURNT)).pods(3));

        assertThat(cluster.run(GRACE_MILLISECONDS).waitingFor())
                .contains("has not yet connected to the operator's current leader on TCP 7443");
    }

    @Test
    void groupWhoseBurnCannotBeStoredNamesTheApiServer() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.apiServer = false;
        for (int member = 0; member < 4; member++) {
            cluster.report(member, 1, FuseState.BURNT);
        }
        cluster.applicationFailed(2);
        cluster.applicationFailed(3);
        cluster.run(100);

        assertThat(cluster.run(GRACE_MILLISECONDS).waitingFor()).startsWith("the API server to store");
    }

    @Test
    void podThatIsAbsentFromAnIntactGroupCarriesItsReason() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pod(3, true, false);

        assertThat(cluster.run(100).selected())
                .flatMap(pod -> pod.diagnosis(Kind.NOT_PRESENT).map(why -> pod.name() + ": " + why).stream()
                        .toList())
                .containsExactly("cart-3: " + NEVER_CONNECTED);
    }

    @Test
    void newReasonGetsAnEventOfItsOwnOnceItHasLastedForTheGracePeriod() {
        VirtualCluster cluster = withoutPod2();
        change(cluster, 2, pod -> pod.on(""));
        cluster.run(100);
        cluster.run(GRACE_MILLISECONDS);
        assertThat(cluster.controller.drainEvents()).hasSize(1);

        change(cluster, 2, pod -> pod.on("node2"));
        cluster.run(100);
        cluster.run(GRACE_MILLISECONDS - 1);
        assertThat(cluster.controller.drainEvents()).isEmpty();
        cluster.run(1);
        cluster.run(GRACE_MILLISECONDS);

        assertThat(cluster.controller.drainEvents())
                .containsExactly(new HealthEvent.Waits("1 of 3 members: cart-2 (" + NEVER_CONNECTED + ")"));
    }
}
