package dev.fusebox.operator.forecast;

import static dev.fusebox.operator.health.model.Protection.Fault.BAD_NODE;
import static dev.fusebox.operator.health.model.Protection.Fault.CRASH;
import static dev.fusebox.operator.health.model.Protection.Fault.FROZEN_POD;
import static dev.fusebox.operator.health.model.Protection.Fault.HANG;
import static dev.fusebox.operator.health.model.Protection.Fault.LOST_NODE;
import static dev.fusebox.operator.health.model.Protection.Outcome.MOVE;
import static dev.fusebox.operator.health.model.Protection.Outcome.NOTIFY;
import static dev.fusebox.operator.health.model.Protection.Outcome.REPLACE;
import static dev.fusebox.operator.health.model.Protection.Outcome.REPORT;
import static dev.fusebox.operator.health.model.Protection.Outcome.RESTART;
import static dev.fusebox.operator.health.model.Protection.Outcome.UNKNOWN;
import static dev.fusebox.operator.health.model.Protection.Outcome.UNNOTICED;
import static dev.fusebox.operator.health.model.Protection.Outcome.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * A StatefulSet of three servers on three nodes, in the README's group. Lists of outcomes are in the order crash, hang,
 * frozen pod, lost node, bad node, drain.
 */
class ServiceForecasterTest {
    private static final Owner STATEFUL_SET = new Owner("apps/v1", "StatefulSet", "store", "o1");

    private final TestingJob service = new TestingJob().running().withoutSight();

    ServiceForecasterTest() {
        service.spec = new TestingSpec().minMembers(2);
        service.grants = Grants.DEFAULT;
        service.policy.pod(PodAction.RESTART).node(NodeAction.NONE);
        service.allPods(pod -> pod.containers(PodFact.Containers.RUNNING)
                .command(CommandFact.PLAIN)
                .owner(STATEFUL_SET));
    }

    private void withCheck() {
        service.spec.application(Optional.of(ApplicationCheck.newBuilder()
                .setPeriodMilliseconds(1_000)
                .setFailureThreshold(3)
                .build()));
    }

    private void withPassedCheck() {
        withCheck();
        service.pods.forEach(pod -> service.agents.supervisors(
                pod.uid(), SupervisorReports.newBuilder().setChecksPassed(true).build()));
    }

    /** Also checks that the texts fit into the status, and say nothing about jobs. */
    private List<Forecast> forecasts() {
        List<Forecast> all = service.protection().forecasts();
        assertThat(all).allSatisfy(forecast -> {
            assertThat(forecast.follows()).hasSizeBetween(1, 256);
            assertThat(forecast.improve()).hasSizeLessThanOrEqualTo(256);
            assertThat(forecast.follows() + forecast.improve())
                    .doesNotContain("job", "torchrun", "fusebox.dev/group", "fusebox.dev/run");
        });
        return all;
    }

    private Forecast forecast(Fault fault) {
        return forecasts().stream()
                .filter(each -> each.fault() == fault)
                .findFirst()
                .orElseThrow();
    }

    private List<Outcome> outcomes() {
        return forecasts().stream().map(Forecast::outcome).toList();
    }

    private List<BlockedRepair> blocked() {
        return service.protection().blockedRepairs();
    }

    private void assertBlocked(Fault fault, Reason rule) {
        assertThat(forecast(fault).follows()).contains("rule " + rule.text() + " blocks");
        assertThat(forecast(fault).improve()).containsIgnoringCase(rule.message());
    }

    @Test
    void plainGroupNotifiesAndAsksForNothingInVain() {
        assertThat(outcomes()).containsExactly(NOTIFY, REPORT, NOTIFY, NOTIFY, UNNOTICED, NOTIFY);
        assertBlocked(LOST_NODE, Reason.MODE_OBSERVE);
        assertThat(blocked()).isEmpty();
    }

    @Test
    void actionsWithoutAModeAreBlockedByObserve() {
        service.policy.pod(PodAction.EVICT).node(NodeAction.CORDON);
        assertThat(forecast(LOST_NODE).follows()).endsWith("ModeObserve blocks nodeAction and podAction.");
        assertThat(blocked())
                .containsExactly(
                        new BlockedRepair("nodeAction Cordon", Reason.MODE_OBSERVE),
                        new BlockedRepair("podAction Evict", Reason.MODE_OBSERVE));
    }

    @Test
    void dryRunPromisesNoRepairAndIsNoMistake() {
        withPassedCheck();
        service.policy.mode(Mode.DRY_RUN).node(NodeAction.CORDON);
        service.policy.actOnPeersOnly(true).forceDelete(true);
        assertThat(outcomes()).startsWith(NOTIFY, NOTIFY, NOTIFY, NOTIFY);
        assertThat(forecast(LOST_NODE).follows()).endsWith("DryRun only reports nodeAction and podAction.");
        assertThat(blocked()).isEmpty();
    }

    @Test
    void crashAndHangAreRepairedOnlyOnceAnApplicationCheckHasPassed() {
        service.policy.mode(Mode.ENFORCE);
        assertThat(outcomes()).startsWith(NOTIFY, REPORT);
        assertThat(forecast(HANG).improve()).contains("detection.application");

        withCheck();
        assertThat(outcomes()).startsWith(UNKNOWN, UNKNOWN);

        withPassedCheck();
        assertThat(outcomes()).startsWith(RESTART, RESTART);
        assertThat(forecast(HANG).noticed()).isEqualTo("after 3 s");
    }

    @Test
    void tcpCheckPromisesToSeeAHangOnlyIfEveryAgentReadsAnAnswer() {
        service.policy.mode(Mode.ENFORCE);
        withPassedCheck();
        ApplicationCheck.Builder check = ApplicationCheck.newBuilder()
                .setPeriodMilliseconds(1_000)
                .setFailureThreshold(3)
                .setTcpPort(6379);
        service.spec.application(Optional.of(check.build()));
        assertThat(outcomes()).startsWith(RESTART, REPORT);
        assertThat(forecast(HANG).improve()).contains("send and expect");

        service.spec.application(
                Optional.of(check.addTcpExpect(ByteString.copyFromUtf8("+PONG")).build()));
        assertThat(outcomes()).startsWith(RESTART, RESTART);

        service.attach(service.pods.getLast().uid(), "0.6.0");
        assertThat(forecast(HANG).outcome()).isEqualTo(REPORT);
        assertThat(forecast(HANG).improve()).contains("0.6.0");
    }

    private List<Fault> faultsWithMark() {
        return forecasts().stream()
                .filter(each -> each.follows().contains("leaves its Services"))
                .map(Forecast::fault)
                .toList();
    }

    @Test
    void podLeavesItsServicesOnlyWhereTheRulesOfTheMarkAllowIt() {
        withPassedCheck();
        assertThat(faultsWithMark()).isEmpty();
        service.policy.mode(Mode.DRY_RUN);
        assertThat(faultsWithMark()).isEmpty();
        service.policy.mode(Mode.ENFORCE);
        assertThat(faultsWithMark()).containsExactly(CRASH, HANG, LOST_NODE);
        service.lastPod(pod -> pod.on("node-a"));
        assertThat(faultsWithMark()).containsExactly(CRASH, HANG, LOST_NODE);

        service.allPods(pod -> pod.owner(new Owner("postgresql.cnpg.io/v1", "Cluster", "store", "o1")));
        assertThat(faultsWithMark()).isEmpty();
        service.policy.pod(PodAction.MARK_UNREADY);
        assertThat(faultsWithMark()).containsExactly(CRASH, HANG, LOST_NODE);
        service.policy.pod(PodAction.NONE);
        assertThat(faultsWithMark()).isEmpty();
    }

    @Test
    void markUnreadyPromisesNoRepairAndIsBlockedOnlyByTheRulesOfTheMark() {
        withPassedCheck();
        service.policy.mode(Mode.ENFORCE).pod(PodAction.MARK_UNREADY);
        assertThat(outcomes()).startsWith(NOTIFY, NOTIFY, NOTIFY, NOTIFY);
        assertThat(forecast(LOST_NODE).follows()).endsWith("because podAction is MarkUnready.");
        assertThat(forecast(FROZEN_POD).follows()).contains("stays in its Services");
        assertThat(blocked()).isEmpty();

        service.forbidden = Set.of(Action.Kind.MARK_UNREADY);
        assertBlocked(LOST_NODE, Reason.RIGHTS_MISSING);
        assertThat(faultsWithMark()).isEmpty();
        assertThat(blocked()).containsExactly(new BlockedRepair("podAction MarkUnready", Reason.RIGHTS_MISSING));
    }

    @Test
    void restartOfAPodWithoutTheRestartRuleIsAnEvictionAndNeedsItsRight() {
        withPassedCheck();
        service.lastPod(pod -> pod.restartsInPlace(false)).policy.mode(Mode.ENFORCE);
        assertThat(outcomes()).startsWith(REPLACE, REPLACE);

        service.forbidden = Set.of(Action.Kind.EVICT);
        assertBlocked(CRASH, Reason.RIGHTS_MISSING);
        assertThat(blocked()).containsExactly(new BlockedRepair("podAction Restart", Reason.RIGHTS_MISSING));
    }

    @Test
    void budgetThatDemandsAllPodsBlocksEvictionsAndMayHoldTheRestartOfAHungPod() {
        withPassedCheck();
        service.allPods(pod -> pod.owner(TestingJob.DEPLOYMENT)).policy.mode(Mode.ENFORCE);
        service.budgets = Optional.of(List.of(new DisruptionBudget("all", List.of(), 3, 3, false, true, false, false)));
        assertThat(outcomes()).startsWith(RESTART, UNKNOWN);
        assertBlocked(LOST_NODE, Reason.PDB_BLOCKED);
        assertThat(blocked()).isEmpty();

        service.policy.pod(PodAction.EVICT);
        assertThat(blocked()).containsExactly(new BlockedRepair("podAction Evict", Reason.PDB_BLOCKED));
    }

    @Test
    void frozenPodNeedsActOnPeersOnlyWhichNeverDeletes() {
        service.policy.mode(Mode.ENFORCE);
        assertBlocked(FROZEN_POD, Reason.PEERS_ONLY);
        assertThat(blocked()).isEmpty();

        service.policy.actOnPeersOnly(true);
        assertThat(forecast(FROZEN_POD).outcome()).isEqualTo(REPLACE);

        service.policy.pod(PodAction.DELETE);
        assertThat(blocked()).containsExactly(new BlockedRepair("actOnPeersOnly", Reason.PEERS_ONLY_NEVER_DELETE));
    }

    @Test
    void lostNodeIsCordonedOnlyInANamespaceThatMay() {
        service.policy.mode(Mode.ENFORCE).pod(PodAction.NONE).node(NodeAction.CORDON);
        assertThat(forecast(LOST_NODE).follows()).contains("cordons the node", "The pod stays");
        assertThat(blocked()).isEmpty();

        service.grants = new Grants(Set.of("other"), Set.of(), true, true);
        assertBlocked(LOST_NODE, Reason.NODE_ACTIONS_NOT_ALLOWED);
        assertThat(blocked()).containsExactly(new BlockedRepair("nodeAction Cordon", Reason.NODE_ACTIONS_NOT_ALLOWED));
    }

    @Test
    void defaultPodActionIsNoWishBesideAnotherRepair() {
        service.lastPod(pod -> pod.on("node-a")).policy.mode(Mode.ENFORCE);
        assertThat(blocked()).containsExactly(new BlockedRepair("podAction Restart", Reason.NO_QUORUM));

        service.policy.node(NodeAction.CORDON);
        assertThat(blocked()).isEmpty();
    }

    @Test
    void serviceOnTwoNodesIsRepairedAfterALostNodeButNotAfterAFreeze() {
        service.lastPod(pod -> pod.on("node-a")).policy.mode(Mode.ENFORCE);
        service.policy.node(NodeAction.CORDON).forceDelete(true).actOnPeersOnly(true);
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(REPLACE);
        assertThat(forecast(LOST_NODE).follows()).contains("cordons the node", "evicts the pod");
        assertBlocked(FROZEN_POD, Reason.NO_QUORUM);
        assertThat(blocked()).containsExactly(new BlockedRepair("actOnPeersOnly", Reason.NO_QUORUM));
    }

    @Test
    void podOfADaemonSetStaysOnItsLostNode() {
        service.allPods(pod -> pod.owner(new Owner("apps/v1", "DaemonSet", "store", "o1")));
        service.policy.mode(Mode.ENFORCE).forceDelete(true);
        assertBlocked(LOST_NODE, Reason.POD_BOUND_TO_NODE);
    }

    @Test
    void podOnALostNodeIsReplacedByADeploymentByForceOrByFencing() {
        service.policy.mode(Mode.ENFORCE);
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(NOTIFY);
        assertBlocked(LOST_NODE, Reason.NEEDS_FORCE_DELETE);

        service.allPods(pod -> pod.owner(new Owner("postgresql.cnpg.io/v1", "Cluster", "store", "o1")));
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(WAIT);
        assertThat(forecast(LOST_NODE).improve()).contains("forceDelete");

        service.allPods(pod -> pod.owner(STATEFUL_SET));
        service.policy.forceDelete(true);
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(REPLACE);

        service.policy.forceDelete(false).node(NodeAction.REMEDIATION_TEMPLATE).template("a/v1/B/c");
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(REPLACE);

        service.allPods(pod -> pod.owner(TestingJob.DEPLOYMENT))
                .policy
                .node(NodeAction.CORDON)
                .template("");
        assertThat(forecast(LOST_NODE).outcome()).isEqualTo(REPLACE);
        assertThat(forecast(LOST_NODE).follows()).contains("cordons the node", "evicts the pod");
    }

    @Test
    void podLeavesABadNodeOnlyInANamespaceThatMayActOnLiveNodes() {
        service.policy.mode(Mode.ENFORCE).nodeCondition("KernelDeadlock=True").node(NodeAction.CORDON);
        assertThat(forecast(BAD_NODE).outcome()).isEqualTo(REPLACE);
        assertBlocked(BAD_NODE, Reason.NODE_ACTIONS_NOT_ALLOWED);

        service.grants = new Grants(Set.of("shop"), Set.of(), true, true);
        assertThat(forecast(BAD_NODE).outcome()).isEqualTo(MOVE);
    }

    @Test
    void fateRestartsTheMembersButBringsNoSilentOneBack() {
        service.spec.fate(Fate.RESTART_PODS);
        assertThat(blocked()).containsExactly(new BlockedRepair("fate RestartPods", Reason.MODE_OBSERVE));

        service.policy.mode(Mode.ENFORCE).pod(PodAction.NONE);
        assertThat(outcomes()).startsWith(REPLACE, REPORT, NOTIFY, NOTIFY);

        service.spec.fate(Fate.RESTART_CONTAINERS);
        assertThat(outcomes()).startsWith(RESTART, REPORT, NOTIFY, NOTIFY);

        service.spec.fate(Fate.NONE);
        assertThat(outcomes()).containsExactly(REPORT, REPORT, REPORT, REPORT, UNNOTICED, REPORT);
    }

    @Test
    void groupThatCannotFormPromisesNothing() {
        service.spec.minMembers(4);
        service.policy.mode(Mode.ENFORCE);
        assertThat(outcomes()).containsOnly(UNNOTICED);
    }

    @Test
    void singleReplicaAsksForNothingInVain() {
        service.pods.subList(1, 3).clear();
        service.policy.mode(Mode.ENFORCE).node(NodeAction.CORDON);
        assertThat(blocked()).isEmpty();
    }

    @Test
    void singleReplicaFormsItsGroupAndHasNoOtherMemberToNotify() {
        service.pods.subList(1, 3).clear();
        service.singleReplica = true;
        assertThat(forecasts().getFirst().follows()).startsWith("There is no other member to notify. The kubelet");
    }

    @Test
    void podsWithoutAgentsAreToldTheLabelForTheAgent() {
        service.allPods(pod -> pod.injected(false));
        assertThat(forecasts()).allMatch(forecast -> forecast.improve().contains("fusebox.dev/inject"));
    }
}
