package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.Owner;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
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
        blocked("NoActionConfigured", s -> s.node().policy.node(NodeAction.NONE));
        blocked("NoActionConfigured", s -> s.pod.labels(Map.of()));
        allowed(s -> s.namespaces = Set.of("other"));
        allowed(s -> s.node().namespaces = Set.of("shop"));
        blocked("NodeActionsNotAllowed", s -> s.node().namespaces = Set.of("other"));
    }

    @Test
    void repairIsBlockedForExcludedTerminatingOwnerlessAndJobSetPods() {
        blocked("PodExcluded", s -> s.pod.excluded(true));
        blocked("PodEnding", s -> s.pod.ending(true));
        allowed(s -> s.node().pod.ending(true));
        blocked("OwnerRestartsGroup", s -> s.pod.owner(new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "j", "u")));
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
        blocked("NodeActionsNotAllowed", s -> s.failed().faulty().node().namespaces = Set.of());
        allowed(s -> s.faulty().node().namespaces = Set.of());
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
    void referencePageListsEveryRepairBlockingReasonWithItsMessage() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/reference/judgement.md")))
                .filteredOn(line -> line.matches("\\| `[A-Z].*"))
                .containsExactlyElementsOf(Stream.of(Reason.values())
                        .map(reason -> "| `" + reason.text() + "` | " + reason.message() + " |")
                        .toList());
    }
}
