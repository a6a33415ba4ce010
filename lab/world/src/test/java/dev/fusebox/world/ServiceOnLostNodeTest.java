package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LeaderLost;
import dev.fusebox.world.fault.NodeCutOff;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A small service with the README's group loses a node, or the link between its two members. */
class ServiceOnLostNodeTest {
    private static final String README = "'podAction':'Restart','nodeAction':'Cordon','actOnPeersOnly':true";
    private static final String FORCE = ",'forceDelete':true";

    /** With these timeouts, a member that hears no peer blames itself instead of the peer. */
    private static final String PATIENT = "'detection':{'suspicionTimeoutMilliseconds':10000}";

    private static final String DEFAULT_DETECTION = "'detection':null";

    /** Pod {@code i} starts on node {@code ni}, or on the nodes in turn. */
    private record Service(World world, SimGroup group) implements AutoCloseable {
        static Service start(SimOwner owner, int members, int nodes, String remediation, String detection) {
            World world = new World(1, nodes);
            SimGroup group = world.addGroup("job", members, README + remediation);
            group.owner = owner;
            group.restartsInPlace = true;
            group.edit(detection);
            world.warmUp();
            return new Service(world, group);
        }

        void expectWholeAgainWithin(int seconds) {
            List<SimPod> lost = world.nodes.getFirst().pods();
            world.nodes.getFirst().powerOff();
            boolean whole = world.runUntil(
                    () -> group.pods().stream().noneMatch(lost::contains)
                            && group.pods().size() == group.replicas
                            && group.isWhole(),
                    seconds);
            assertThat(whole).as(world::timeline).isTrue();
        }

        void expectActions(String... actions) {
            assertThat(world.referee.actions()).as(world::timeline).containsExactly(actions);
        }

        @Override
        public void close() {
            try (world) {
                assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
            }
        }
    }

    @Test
    void podOfADeploymentRunsElsewhereWithinFiftySeconds() {
        try (Service service = Service.start(SimOwner.REPLICA_SET, 3, 4, "", DEFAULT_DETECTION)) {
            service.expectWholeAgainWithin(50);
            service.expectActions("held n0", "evicted m0");
        }
    }

    @Test
    void podOfAStatefulSetWithForceDeleteRunsElsewhereWithinSixtyFiveSecondsByOneRepair() {
        try (Service service =
                Service.start(SimOwner.STATEFUL_SET, 3, 4, FORCE + ",'maxActions':2", DEFAULT_DETECTION)) {
            service.expectWholeAgainWithin(65);
            service.expectActions("held n0", "evicted m0");
            assertThat(service.group.reason("Stalled")).isEqualTo("NotStalled");
        }
    }

    @ParameterizedTest
    @CsvSource({"2, 3, false", "3, 2, false", "3, 2, true"})
    void serviceOnTwoNodesIsRepairedOnceTheLostNodeIsNotReady(int members, int nodes, boolean patient) {
        try (Service service =
                Service.start(SimOwner.STATEFUL_SET, members, nodes, FORCE, patient ? PATIENT : DEFAULT_DETECTION)) {
            service.world.after(38, service::expectActions);
            service.expectWholeAgainWithin(patient ? 75 : 65);
            assertThat(service.world.timeline()).doesNotContain("BreakerOpen", "StormActive");
        }
    }

    @Test
    void newLeaderCompletesARepairThatHasUsedUpTheBudget() {
        try (Service service = Service.start(SimOwner.STATEFUL_SET, 3, 4, FORCE + ",'maxActions':1", PATIENT)) {
            service.world.after(25, () -> {
                service.expectActions("held n0");
                new LeaderLost().inject(service.world, service.group.pod(1), 10);
            });
            service.expectWholeAgainWithin(130);
        }
    }

    @Test
    void podOfAStatefulSetWithoutForceDeleteStaysAndTheStatusSaysWhatWouldReplaceIt() {
        try (Service service = Service.start(SimOwner.STATEFUL_SET, 3, 4, "", PATIENT)) {
            new NodeCutOff().inject(service.world, service.group.pod(0), 120);
            service.world.run(60);
            assertThat(service.group
                            .condition("RemediationAllowed")
                            .path("message")
                            .asText())
                    .as(service.world::timeline)
                    .contains("m0", "set forceDelete");
            service.world.run(120);
            service.expectActions("held n0", "released n0");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "STATEFUL_SET, 3, 5",
        "STATEFUL_SET, 3, 20",
        "STATEFUL_SET, 3, 45",
        "STATEFUL_SET, 2, 45",
        "REPLICA_SET,  3, 20"
    })
    void nodeThatIsCutOffBrieflyKeepsItsPod(SimOwner owner, int members, int seconds) {
        try (Service service = Service.start(owner, members, 4, "", DEFAULT_DETECTION)) {
            new NodeCutOff().inject(service.world, service.group.pod(0), seconds);
            service.world.run(seconds + 35);
            assertThat(service.world.referee.actions())
                    .as(service.world::timeline)
                    .isSubsetOf("held n0", "released n0");
            assertThat(service.group.isWhole()).as(service.world::timeline).isTrue();
            assertThat(service.group.status().path("incidents").findValuesAsText("how"))
                    .as(service.world::timeline)
                    .doesNotContain("LinkBroken");
        }
    }

    @Test
    void podGetsItsPatienceAgainWhenItsKubeletIsBackBeforeItsAgent() {
        try (Service service = Service.start(SimOwner.STATEFUL_SET, 3, 4, "", PATIENT)) {
            SimPod pod = service.group.pod(0);
            new NodeCutOff().inject(service.world, pod, 55);
            pod.setAgentStopped(true);
            service.world.after(75, () -> pod.setAgentStopped(false));
            service.world.run(110);
            service.expectActions("held n0", "released n0");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {DEFAULT_DETECTION, PATIENT})
    void pairWhoseAgentsBothReachTheOperatorHasABrokenLinkAndNoFailedPod(String detection) {
        try (Service service = Service.start(SimOwner.STATEFUL_SET, 2, 3, FORCE, detection)) {
            World world = service.world;
            SimGroup group = service.group;
            group.pod(0).setPeersBlocked(true);
            world.nodes.getFirst().kubeletSilent = true;
            world.run(100);

            service.expectActions();
            assertThat(group.condition("LinksHealthy").path("message").asText())
                    .as(world::timeline)
                    .contains("m0 cannot reach m1", "m1 cannot reach m0");
            assertThat(group.status().path("suspects")).isEmpty();
            assertThat(group.status().path("incidents").findValuesAsText("how")).containsExactly("LinkBroken");
            assertThat(world.timeline()).doesNotContain("BreakerOpen", "ActionSkipped");

            group.pod(0).setPeersBlocked(false);
            world.nodes.getFirst().kubeletSilent = false;
            assertThat(world.runUntil(group::isWhole, 30)).as(world::timeline).isTrue();
            assertThat(group.reason("LinksHealthy")).isEqualTo("AllLinksHealthy");
        }
    }
}
