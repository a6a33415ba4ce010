package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.rules.Evidence.Probes;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.proto.v1.Fate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each rule at its boundary: the last value that allows the action, and the first that blocks it. */
class RulesTest {
    private static void allowed(Consumer<Scene> change) {
        blocked("", change);
    }

    private static void blocked(String reason, Consumer<Scene> change) {
        Scene scene = new Scene();
        change.accept(scene);
        assertThat(scene.situation().blockedBy().map(Reason::text).orElse("")).isEqualTo(reason);
    }

    @Test
    void repairIsBlockedByObserveModeAPauseOrAnActionThatIsNotEnabled() {
        allowed(s -> s.policy.mode(Mode.DRY_RUN));
        blocked("ModeObserve", s -> s.policy.mode(Mode.OBSERVE));
        blocked("Paused", s -> s.policy.paused("an upgrade"));
        blocked("NoActionConfigured", s -> s.policy.pod(PodAction.NONE));
        blocked("MarkOnly", s -> s.policy.pod(PodAction.MARK_UNREADY));
        blocked("NoActionConfigured", s -> s.node().policy.node(NodeAction.NONE));
        blocked("NoActionConfigured", s -> s.pod.labels(Map.of()));
        allowed(s -> s.namespaces = Set.of("other"));
        allowed(s -> s.node().namespaces = Set.of("shop"));
        allowed(s -> s.node().namespaces = Set.of(Grants.ALL));
        blocked("NodeActionsNotAllowed", s -> s.node().namespaces = Set.of());
        blocked("NodeActionsNotAllowed", s -> s.node().namespaces = Set.of("other"));
    }

    @Test
    void repairIsBlockedForExcludedTerminatingAndOwnerlessPods() {
        blocked("PodExcluded", s -> s.pod.excluded(true));
        blocked("PodEnding", s -> s.pod.ending(true));
        allowed(s -> s.node().pod.ending(true));
        blocked("NobodyReplacesIt", s -> s.pod.owner(Owner.NONE));
        blocked("NobodyReplacesIt", s -> {
            s.pod.owner(Owner.NONE);
            s.policy.pod(PodAction.DELETE);
        });
        allowed(s -> {
            s.pod.owner(Owner.NONE);
            s.failed().policy.pod(PodAction.RESTART);
        });
    }

    @Test
    void repairIsBlockedOnUnknownExcludedMaintainedAndControlPlaneNodes() {
        blocked("NodeUnknown", s -> s.nodeKnown = false);
        blocked("NodeExcluded", s -> s.nodeExcluded = true);
        blocked("NodeMaintenance", s -> s.maintenance = true);
        blocked("ControlPlaneNode", s -> s.controlPlane = true);
        allowed(s -> {
            s.controlPlane = true;
            s.hasWorkers = false;
        });
        blocked("ControlPlaneNode", s -> {
            s.controlPlane = true;
            s.node().hasWorkers = false;
        });
        allowed(s -> s.unschedulable = true);
        blocked("AlreadyCordoned", s -> s.fence().unschedulable = true);
        blocked("AlreadyCordoned", s -> s.node().held());
        allowed(s -> s.fence().held());
    }

    @Test
    void repairIsBlockedByTooManyFailuresAStormOrTooFewAttachedAgents() {
        allowed(s -> s.unhealthy = 2);
        blocked("BreakerOpen", s -> s.unhealthy = 3);
        blocked("StormActive", s -> s.calmSeconds = 59);
        allowed(s -> s.staleWithMembers = 2);
        blocked("BreakerOpen", s -> s.staleWithMembers = 3);
        allowed(s -> s.nodes = 3);
        allowed(s -> s.attached = 6);
        blocked("TooFewAgents", s -> s.attached = 5);
    }

    @Test
    void membersOwnFailureReportAllowsRepairingItsPodButNotItsNode() {
        allowed(s -> s.failed());
        blocked("OnlyItsOwnPod", s -> s.failed().node());
        blocked("RecoveredSince", s -> s.selfReport = SelfReport.RECOVERED);
        allowed(s -> s.burnt().policy.pod(PodAction.NONE));
        blocked("FateOver", s -> s.burnt().spec.fate(Fate.NOTIFY));
    }

    @Test
    void repairNeedsFreshProbesFromTwoThirdsOfAtLeastTwoNodes() {
        allowed(s -> s.probed(2, 2, 0));
        blocked("NoQuorum", s -> s.probed(1, 1, 1));
        blocked("NoFreshProbes", s -> s.probed(2, 1, 1));
        allowed(s -> s.probed(3, 2, 0));
        blocked("NoFreshProbes", s -> s.probed(5, 3, 3));
        blocked("AnsweredSince", s -> s.probes = new Probes(5, 4, 4, false, true));
        blocked("OneZoneOnly", s -> s.probes = new Probes(5, 5, 5, true, false));
    }

    @Test
    void oneOtherNodeSufficesOnceTheLeaseHasExpiredAndTheNodeIsNotReady() {
        allowed(s -> s.inPair());
        allowed(s -> s.inPair().node());
        allowed(s -> s.stuck().inPair().silence = Evidence.Silence.FENCED);
        blocked("NoQuorum", s -> s.inPair().nodeReady = ConditionStatus.TRUE);
        blocked("NoQuorum", s -> s.inPair().node().lease = Lease.HALF_EXPIRED);
        blocked("NoQuorum", s -> s.inPair().probed(0, 0, 0));
        blocked("NoFreshProbes", s -> s.inPair().probed(1, 0, 0));
    }

    @Test
    void podIsNotRemovedFromASilentNodeUnlessAReplacementCanFollow() {
        blocked("NeedsForceDelete", s -> s.ownedBy("StatefulSet"));
        blocked("NeedsForceDelete", s -> s.ownedBy("StatefulSet").policy.pod(PodAction.DELETE));
        blocked("NeedsForceDelete", s -> s.ownedBy("StatefulSet").failed().lease = Lease.HALF_EXPIRED);
        blocked("NeedsForceDelete", s -> s.ownedBy("StatefulSet").inPair().lease = Lease.UNKNOWN);
        allowed(s -> s.ownedBy("StatefulSet").held().policy.forceDelete(true));
        allowed(s -> s.ownedBy("StatefulSet").fence().onNode = false);
        allowed(s -> s.ownedBy("StatefulSet").frozen());
        allowed(s -> s.ownedBy("StatefulSet").node());
        blocked("PodBoundToNode", s -> s.ownedBy("DaemonSet").policy.forceDelete(true));
        allowed(s -> s.ownedBy("DaemonSet").frozen());
    }

    @Test
    void evictionFromAClosedNodeDoesNotWaitForNotReadyButAForcedDeletionDoes() {
        blocked("NodeStillReady", s -> s.policy.forceDelete(true));
        allowed(s -> s.held().policy.forceDelete(true));
        allowed(s -> {
            s.policy.forceDelete(true);
            s.tainted = true;
        });
        blocked("LeaseNotExpired", s -> s.inJobSet().held().lease = Lease.HALF_EXPIRED);
        blocked("NodeStillReady", s -> s.stuck().held().nodeReady = ConditionStatus.TRUE);
    }

    @Test
    void laterStepsOfARepairNeitherWaitForTheIntervalNorNeedBudget() {
        allowed(s -> s.cordoned(1).policy.maxActions(1));
        allowed(s -> s.cordoned(1).stuck().epoch++);
        allowed(s -> s.cordoned(3_000).policy.maxActions(1));
        allowed(s -> s.failed().faulty().cordoned(1));
        blocked("BudgetExhausted", s -> s.failed().faulty().cordoned(600).policy.maxActions(1));
        blocked("TooSoon", s -> s.cordoned(1).failed());
        blocked("TooSoon", s -> s.cordoned(1).pod.on("n2"));
        blocked("TooSoon", s -> s.failed().faulty().cordoned(1).marker = "shop/other/1");
    }

    @Test
    void repairOfAnUnreachablePodNeedsASecondSourceOfEvidence() {
        blocked("PartitionSuspected", s -> s.partitioned());
        allowed(s -> s.partitioned().nodeReady = ConditionStatus.FALSE);
        allowed(s -> s.partitioned().pod.ready(ConditionStatus.FALSE));
        allowed(s -> s.partitioned().backingOff(3));
        allowed(s -> s.partitioned().faulty());
        blocked("LeaseNotExpired", s -> s.lease = Lease.HALF_EXPIRED);
        blocked("ChannelUnknown", s -> s.frozen().lease = Lease.UNKNOWN);
        blocked("ChannelUnknown", s -> s.frozen().nodeReady = ConditionStatus.UNKNOWN);
        blocked("ChannelUnknown", s -> s.frozen().pod.ready(ConditionStatus.UNKNOWN));
    }

    @Test
    void repairOnPeerEvidenceAloneNeedsOptInAndEnoughStableVoters() {
        blocked("PeersOnly", s -> s.lease = Lease.FRESH);
        blocked("PeersOnlyNeverDelete", s -> s.frozen().policy.pod(PodAction.DELETE));
        allowed(s -> s.frozen().probed(4, 3, 3));
        blocked("PeersTooFew", s -> s.frozen().probed(3, 2, 2));
        blocked("PeersNotStable", s -> s.frozen().probed(4, 4, 2));
        blocked("PeersNotStable", s -> s.frozen().detachedSeconds = 29);
    }

    @Test
    void nodeRepairNeedsAStaleLeaseAndNoLiveMemberOnTheNode() {
        allowed(s -> s.node().lease = Lease.HALF_EXPIRED);
        blocked("LeaseNotExpired", s -> s.fence().lease = Lease.HALF_EXPIRED);
        blocked("LeaseFresh", s -> s.node().lease = Lease.FRESH);
        blocked("ChannelUnknown", s -> s.node().lease = Lease.UNKNOWN);
        blocked("NodeHasLiveMembers", s -> s.node().liveNeighbour = true);
        allowed(s -> s.node().stale = 3);
        blocked("OtherNodesNotFine", s -> s.node().stale = 4);
    }

    @Test
    void repairsForConfiguredNodeConditionsHoldAtMostATenthOfTheNodes() {
        blocked("NodeActionsNotAllowed", s -> s.failed().faulty().node().namespaces = Set.of(Grants.ALL));
        allowed(s -> s.faulty().node().namespaces = Set.of(Grants.ALL));
        allowed(s -> s.failed().faulty().node().heldAlive = 1);
        blocked("NodePacing", s -> s.failed().faulty().node().heldAlive = 2);
        allowed(s -> s.failed().faulty().fence().held().heldAlive = 2);
    }

    @Test
    void repairBudgetLimitsNewActionsButNotRetries() {
        blocked("LedgerUnknown", s -> s.history = Optional.empty());
        allowed(s -> s.acted("other", 60));
        blocked("TooSoon", s -> s.acted("other", 59));
        blocked("BudgetExhausted", s -> s.acted("other", 3_599).policy.maxActions(1));
        allowed(s -> s.acted("other", 3_600).policy.maxActions(1));
        allowed(s -> s.acted(s.situation().id(), 599).policy.maxActions(1));
        blocked("BudgetExhausted", s -> s.acted(s.situation().id(), 600).policy.maxActions(1));
        allowed(s -> s.acted("other", 0).spec.manual("resumed"));
    }

    @Test
    void repairIsBlockedWhileTheLeaderWarmsUpOrItsLoopIsLate() {
        blocked("WarmingUp", s -> s.leadingSeconds = 59);
        blocked("WarmingUp", s -> {
            s.leadingSeconds = 59;
            s.attached = 0;
        });
        blocked("LoopLate", s -> s.loopLate = true);
    }

    @Test
    void evidenceThatANewLeaderStillLacksIsReportedAsItsWarmUp() {
        blocked("WarmingUp", s -> s.probed(1, 1, 1).leadingSeconds = 59);
        blocked("WarmingUp", s -> {
            s.leadingSeconds = 59;
            s.probes = new Probes(2, 2, 0, true, false);
        });
        blocked("WarmingUp", s -> {
            s.leadingSeconds = 59;
            s.lease = Lease.UNKNOWN;
        });
        blocked("AnsweredSince", s -> {
            s.leadingSeconds = 59;
            s.probes = new Probes(5, 4, 4, false, true);
        });
    }

    @Test
    void podRepairWaitsForPatienceSecondsAndTheKubeletsOwnRestarts() {
        blocked("WithinPatience", s -> s.failedSeconds = 29);
        allowed(s -> s.node().failedSeconds = 0);
        blocked("KubeletRestarts", s -> s.failed().backingOff(2));
        allowed(s -> s.failed().backingOff(3));
        blocked("KubeletRestarts", s -> s.failed().sidecarBackingOff(2));
        allowed(s -> s.failed().sidecarBackingOff(3));
        allowed(s -> s.backingOff(0));
        allowed(s -> s.burnt().backingOff(0).failedSeconds = 5);
        blocked("WithinPatience", s -> s.burnt().failedSeconds = 4);
    }

    @Test
    void podOfAJobSetIsRepairedOnlyOnADeadNode() {
        allowed(s -> s.inJobSet());
        allowed(s -> s.inJobSet().fence());
        allowed(s -> s.inJobSet().node().lease = Lease.HALF_EXPIRED);
        blocked("LeaseNotExpired", s -> s.inJobSet().lease = Lease.HALF_EXPIRED);
        blocked("NodeStillReady", s -> s.inJobSet().nodeReady = ConditionStatus.TRUE);
        blocked("OwnerRestartsGroup", s -> s.inJobSet().lease = Lease.UNKNOWN);
        blocked("OwnerRestartsGroup", s -> s.inJobSet().frozen());
        blocked("OwnerRestartsGroup", s -> s.inJobSet().failed().faulty().node());
        blocked("OwnerRestartsGroup", s -> s.inJobSet().failed().lease = Lease.EXPIRED);
        blocked("OwnerRestartsGroup", s -> s.inJobSet().burnt().lease = Lease.EXPIRED);
    }

    @Test
    void forcedDeletionNeedsThePermissionOfAllOwners() {
        allowed(s -> s.stuck());
        allowed(s -> s.stuck().inJobSet());
        blocked("PodEnding", s -> s.stuck().inJobSet().policy.forceDelete(false));
        blocked("PodEnding", s -> s.stuck().pod.finished(true));
        blocked("NoActionConfigured", s -> s.stuck().policy.pod(PodAction.NONE));
        blocked("ModeObserve", s -> s.stuck().policy.mode(Mode.OBSERVE));
        blocked("Paused", s -> s.stuck().policy.paused("an upgrade"));
        blocked("PodExcluded", s -> s.stuck().pod.excluded(true));
        blocked("NodeExcluded", s -> s.stuck().nodeExcluded = true);
    }

    @Test
    void forcedDeletionNeedsADeadNodeAQuorumAndTheFenceTime() {
        blocked("PodEnding", s -> s.stuck().lease = Lease.FRESH);
        blocked("PodEnding", s -> s.stuck().lease = Lease.UNKNOWN);
        blocked("LeaseNotExpired", s -> s.stuck().lease = Lease.HALF_EXPIRED);
        blocked("NodeStillReady", s -> s.stuck().nodeReady = ConditionStatus.TRUE);
        blocked("NodeHasLiveMembers", s -> s.stuck().liveNeighbour = true);
        blocked("AnsweredSince", s -> s.stuck().probes = new Probes(1, 0, 0, false, true));
        blocked("NoQuorum", s -> s.stuck().silence = Evidence.Silence.UNCONFIRMED);
        blocked("WithinFenceTime", s -> s.stuck().silence = Evidence.Silence.CONFIRMED);
    }

    @Test
    void forcedDeletionIsBlockedInAStorm() {
        blocked("BreakerOpen", s -> s.stuck().unhealthy = 3);
        blocked("StormActive", s -> s.stuck().calmSeconds = 59);
        allowed(s -> s.stuck().staleWithPods = 2);
        blocked("OtherNodesNotFine", s -> s.stuck().staleWithPods = 3);
    }

    @Test
    void forcedDeletionCompletesAnEvictionThatUsedUpTheBudget() {
        String eviction = new Scene().inJobSet().situation().id();
        allowed(s -> {
            s.stuck().acted(eviction, 1).policy.maxActions(1);
            s.epoch++;
        });
        blocked("BudgetExhausted", s -> s.stuck().acted("other", 60).policy.maxActions(1));
    }

    @Test
    void earlierProbesCountOnlyForATerminatingPod() {
        allowed(s -> s.stuck().fence());
        blocked("NoQuorum", s -> s.stuck().fence().nodeReady = ConditionStatus.TRUE);
        blocked("NoQuorum", s -> s.stuck().pod.ending(false));
    }

    @Test
    void unhealthyDeviceIsEvidenceAgainstAFailedPodButNotAgainstItsNode() {
        allowed(s -> s.partitioned().unhealthyDevice());
        allowed(s -> s.failed().unhealthyDevice());
        blocked("AnsweredSince", s -> s.unhealthyDevice().probes = new Probes(5, 0, 0, false, true));
        blocked("OnlyItsOwnPod", s -> s.failed().unhealthyDevice().node());
    }

    @Test
    void referencePageListsEveryRepairBlockingReasonWithItsMessage() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/reference/judgement.md")))
                .filteredOn(line -> line.matches("\\| `[A-Z].*"))
                .containsExactlyElementsOf(Stream.of(Reason.values())
                        .map(reason -> "| `" + reason.text() + "` | " + reason.message() + " |")
                        .toList());
    }
}
