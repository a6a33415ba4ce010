package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.service.ServiceFault.Kind;
import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.model.ServiceSpec.Budget;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.model.ServiceSpec.Readiness;
import dev.fusebox.world.service.model.ServiceSpec.Setting;
import dev.fusebox.world.service.model.ServiceSpec.Start;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the clients of a service feel. Its group has the default detection and a check, its readiness probe has
 * Kubernetes' default period, and a kubelet that was cut off needs a minute to see a mark.
 */
class MarkStoriesTest {
    /** Longer than the node controller needs to give a node up. */
    private static final int LASTING_SECONDS = 70;

    @ParameterizedTest
    @CsvSource({
        "LOSE_NODE, 3, 3, 10",
        "LOSE_NODE, 2, 3, 10",
        "CUT_NODE, 3, 3, 10",
        "CUT_NODE, 2, 3, 10",
        "CUT_POD, 3, 3, 4",
        "HANG, 3, 6, 4"
    })
    void failedPodLeavesInTimeAndFailsAFractionOfTheTwinsRequests(Kind kind, int members, int seconds, int fraction) {
        ServiceFault fault = new ServiceFault(0, kind, 1, 120);
        try (Scene scene = new Scene(statefulSet(members), true, fault);
                Scene twin = new Scene(statefulSet(members), false, fault)) {
            double leftAt = scene.playUntil(() -> !scene.routesTo(1), LASTING_SECONDS);
            scene.playUntil(LASTING_SECONDS);
            twin.playUntil(LASTING_SECONDS);

            System.out.printf(
                    "%s among %d: the pod leaves after %.1f s; %d requests fail, and %d in the twin%n",
                    kind,
                    members,
                    leftAt,
                    scene.endpoints().failedRequests(),
                    twin.endpoints().failedRequests());
            assertThat(leftAt).as(scene::timeline).isLessThanOrEqualTo(seconds);
            assertThat(scene.endpoints().failedRequests())
                    .as(scene::timeline)
                    .isLessThanOrEqualTo(twin.endpoints().failedRequests() / fraction);
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    /** Half of an agent's new connections go to the lost replica, so single runs vary by ten seconds. */
    @ParameterizedTest
    @CsvSource({"LOSE_NODE, 3", "CUT_NODE, 2"})
    void podThatIsLostWithTheLeaderLeavesWithinTwentySecondsInTheMedianOfFive(Kind kind, int members) {
        List<Double> seconds = IntStream.range(0, 5)
                .mapToObj(seed -> secondsToLeaveWithTheLeader(seed, kind, members))
                .sorted()
                .toList();

        System.out.printf("%s among %d with the leader: the pod leaves after %s s%n", kind, members, seconds);
        assertThat(seconds.get(2)).as(seconds::toString).isLessThanOrEqualTo(20);
    }

    private static double secondsToLeaveWithTheLeader(int seed, Kind kind, int members) {
        Story story = new Story(seed, statefulSet(members), List.of(new ServiceFault(0, kind, 1, 120)));
        try (Scene scene = new Scene(story, true)) {
            Replica leader = scene.service.world.operators.leader().orElseThrow();
            leader.node = Optional.of(scene.member(1).node);
            if (kind == Kind.LOSE_NODE) {
                leader.lose(120);
            } else {
                scene.service.world.api.outagesHang = true;
                leader.cutOff(120);
            }
            double leftAt = scene.playUntil(() -> !scene.routesTo(1), LASTING_SECONDS);
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
            return Math.round(10 * leftAt) / 10.0;
        }
    }

    @ParameterizedTest
    @CsvSource({"CUT_NODE, 3, 5", "CUT_NODE, 3, 20", "CUT_NODE, 3, 45", "CUT_NODE, 2, 20", "CUT_POD, 3, 5"})
    void podIsBackWithinFiveSecondsAfterACutAndIsNotRestarted(Kind kind, int members, int seconds) {
        try (Scene scene = new Scene(statefulSet(members), true, new ServiceFault(0, kind, 1, seconds))) {
            Optional<Server> server = scene.member(1).main.server();
            scene.playUntil(seconds - 0.1);
            assertThat(scene.routesTo(1)).as(scene::timeline).isFalse();

            double backAfter = scene.playUntil(() -> scene.routesTo(1), seconds + 70) - seconds;
            double leftAgainAt = scene.playUntil(() -> !scene.routesTo(1), seconds + 40);

            System.out.printf("%s of %d s among %d: the pod is back after %.1f s%n", kind, seconds, members, backAfter);
            assertThat(backAfter).as(scene::timeline).isLessThanOrEqualTo(5);
            assertThat(leftAgainAt).as(scene::timeline).isGreaterThanOrEqualTo(seconds + 40);
            assertThat(scene.member(1).main.server()).as(scene::timeline).isEqualTo(server);
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CRASH_AGENT, 3",
        "KILL_AGENT, 3",
        "STOP_AGENT, 3",
        "STOP_AGENT, 2",
        "BLOCK_PEER_PORT, 3",
        "BLOCK_PEER_PORT, 2",
        "BLOCK_ALL_PEER_PORTS, 3",
        "BLOCK_AGENT, 3",
        "BLOCK_AGENT, 2",
        "SILENCE_KUBELET, 3",
        "ISOLATE_WITH_LEADER, 3",
        "ISOLATE_WITH_LEADER, 2",
        "ROLL_OUT, 3",
        "DRAIN, 3"
    })
    void noPodIsMarkedWhileItsServerAnswers(Kind kind, int members) {
        try (Scene scene = new Scene(statefulSet(members), true, new ServiceFault(0, kind, 1, 60))) {
            scene.playUntil(LASTING_SECONDS);

            assertThat(scene.marks()).as(scene::timeline).isZero();
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @Test
    void serviceKeepsAnEndpointAndAllMembersWhenAllAreSlow() {
        ServiceSpec spec = service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, 3, Budget.NONE, true, false);
        try (Scene scene = new Scene(spec, true, slow(0, 0), slow(0, 1), slow(0, 2))) {
            scene.playUntil(LASTING_SECONDS);

            assertThat(scene.fewestEndpoints()).as(scene::timeline).isPositive();
            assertThat(scene.fewestServing()).as(scene::timeline).isEqualTo(3);
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @Test
    void slowMemberIsBackInItsServiceOnceItHasAnsweredAndAHungOneLeaves() {
        ServiceSpec spec = service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, 3, Budget.NONE, false, false);
        try (Scene scene = new Scene(spec, true, slow(0, 0), new ServiceFault(12, Kind.HANG, 1, 0))) {
            scene.playUntil(12);
            assertThat(scene.routesTo(0)).as(scene::timeline).isTrue();
            double changedAt = scene.playUntil(() -> scene.routesTo(0) && !scene.routesTo(1), LASTING_SECONDS);

            assertThat(changedAt - 12).as(scene::timeline).isLessThanOrEqualTo(6);
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @Test
    void slowPrimaryStaysInItsService() {
        ServiceSpec spec = service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, 3, Budget.QUORUM, false, true);
        try (Scene scene = new Scene(spec, true, slow(0, 0))) {
            scene.playUntil(LASTING_SECONDS);

            assertThat(scene.fewestEndpoints()).as(scene::timeline).isPositive();
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORUM", "ONE_AT_A_TIME", "ONE_OR_UNHEALTHY"})
    void markOfASlowMemberLetsNoSecondDrainPassTheBudget(Budget budget) {
        assertServesLikeTheTwin(
                service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, 3, budget, false, false),
                new ServiceFault(0, Kind.DRAIN, 2, 60),
                slow(2, 1),
                new ServiceFault(3, Kind.DRAIN, 1, 60));
    }

    @ParameterizedTest
    @EnumSource(ServiceSpec.Kind.class)
    void markOfASlowMemberLetsARolloutStopNoFurtherMember(ServiceSpec.Kind kind) {
        assertServesLikeTheTwin(
                service(kind, 3, Budget.QUORUM, false, false), slow(0, 0), new ServiceFault(8, Kind.ROLL_OUT, 0, 0));
    }

    private static void assertServesLikeTheTwin(ServiceSpec spec, ServiceFault... faults) {
        try (Scene scene = new Scene(spec, true, faults);
                Scene twin = new Scene(spec, false, faults)) {
            scene.playUntil(LASTING_SECONDS);
            twin.playUntil(LASTING_SECONDS);

            assertThat(scene.fewestEndpoints()).as(scene::timeline).isPositive();
            assertThat(scene.fewestServing()).as(scene::timeline).isGreaterThanOrEqualTo(twin.fewestServing());
            assertThat(scene.violations()).as(scene::timeline).isEmpty();
        }
    }

    @Test
    void daemonSetInAnUpdateKeepsAPodThatIsCutOffForAMoment() {
        ServiceSpec spec = service(ServiceSpec.Kind.DAEMON_SET, 5, Budget.NONE, false, false);
        ServiceFault cut = new ServiceFault(10, Kind.CUT_NODE, 4, 10);
        try (Scene updated = new Scene(spec, true, new ServiceFault(0, Kind.ROLL_OUT, 0, 0), cut);
                Scene atRest = new Scene(spec, true, cut)) {
            updated.playUntil(25);
            atRest.playUntil(25);

            assertThat(updated.member(4).isDeleted()).as(updated::timeline).isFalse();
            assertThat(atRest.marks()).as(atRest::timeline).isPositive();
        }
    }

    @Test
    void primaryThatIsSlowAfterACutReturnsToItsService() {
        ServiceSpec spec = service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, 3, Budget.ONE_AT_A_TIME, false, true);
        try (Scene scene = new Scene(spec, true, new ServiceFault(0, Kind.CUT_NODE, 0, 12), slow(5, 0))) {
            scene.playUntil(11.9);
            assertThat(scene.routesTo(0)).as(scene::timeline).isFalse();

            assertThat(scene.playUntil(() -> scene.routesTo(0), LASTING_SECONDS))
                    .as(scene::timeline)
                    .isLessThanOrEqualTo(12 + 5);
        }
    }

    /** The seeds vary whether the kubelet's probe or the agent's check is the first to see the new server. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void serverThatIsReadyAgainAfterACrashIsNotMarked(int seed) {
        ServiceSpec usual = statefulSet(3);
        ServiceSpec probedOften = new ServiceSpec(
                usual.kind(), 3, usual.start(), Readiness.STRICT, usual.budget(), usual.group(), usual.setting());
        Story story = new Story(seed, probedOften, List.of(new ServiceFault(0, Kind.CRASH, 1, 0)));
        try (Scene scene = new Scene(story, true)) {
            scene.playUntil(40);

            assertThat(scene.routesTo(1)).as(scene::timeline).isTrue();
            assertThat(scene.marks()).as(scene::timeline).isZero();
        }
    }

    private static ServiceFault slow(int second, int member) {
        return new ServiceFault(second, Kind.SLOW, member, 60);
    }

    private static ServiceSpec statefulSet(int members) {
        return service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, members, Budget.ONE_AT_A_TIME, false, false);
    }

    private static ServiceSpec service(
            ServiceSpec.Kind kind, int members, Budget budget, boolean allowsStorms, boolean hasPrimary) {
        return new ServiceSpec(
                kind,
                members,
                new Start(0, 20, 600, false),
                Readiness.RARE,
                budget,
                new Group(true, false, true, true, allowsStorms, Group.DEFAULT_PATIENCE_SECONDS),
                new Setting(hasPrimary, true, 60));
    }
}
