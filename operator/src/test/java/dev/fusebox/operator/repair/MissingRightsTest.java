package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.Fate;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingRightsTest {
    private static final String EVICT = "create pods/eviction";
    private static final long MINUTE = 60_000_000_000L;

    private final MissingRights rights = new MissingRights(Grants.DEFAULT);
    private final Set<String> given = new HashSet<>();
    private long nowNanos;

    private static GroupSpec group(Mode mode, PodAction ofPod, NodeAction ofNode, Fate fate) {
        return new TestingSpec()
                .fate(fate)
                .policy(new TestingPolicy(mode).pod(ofPod).node(ofNode).policy())
                .spec();
    }

    /** Asks all that is due, as the hub does, of an API server that allows what is given. */
    private Optional<String> told(GroupSpec spec) {
        Optional<Task.Ask> due = rights.due(MissingRights.needs(spec), nowNanos);
        while (due.isPresent()) {
            Task.Ask ask = due.get();
            boolean may = given.contains(ask.verb() + " " + ask.resource());
            rights.ended(ask, may ? Result.DONE : Result.blocked(Reason.RIGHTS_MISSING), nowNanos);
            due = rights.due(MissingRights.needs(spec), nowNanos);
        }
        return rights.stall(spec).map(Stall::message);
    }

    @Test
    void actionIsForbiddenOnceItsRightIsKnownToBeMissing() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.EVICT, NodeAction.CORDON, Fate.NOTIFY);
        assertThat(rights.forbidden(spec)).isEmpty();
        given.add(EVICT);
        told(spec);
        assertThat(rights.forbidden(spec)).containsOnly(Action.Kind.CORDON);
    }

    @ParameterizedTest
    @CsvSource({
        "ENFORCE, EVICT,   NONE,   NOTIFY,             podActions.enabled=true",
        "ENFORCE, DELETE,  NONE,   NOTIFY,             podActions.enabled=true",
        "ENFORCE, RESTART, NONE,   NOTIFY,             ",
        "ENFORCE, NONE,    NONE,   RESTART_PODS,       podActions.enabled=true",
        "ENFORCE, RESTART, CORDON, NOTIFY,             'nodeActions.enabled=true,nodeActions.namespaces={shop}'",
        "ENFORCE, EVICT,   CORDON, RESTART_PODS,       'podActions.enabled=true,nodeActions.enabled=true,nodeActions.namespaces={shop}'",
        "ENFORCE, RESTART, TAINT,  NOTIFY,             'nodeActions.enabled=true,nodeActions.namespaces={shop}'",
        "ENFORCE, RESTART, NONE,   RESTART_CONTAINERS, ",
        "DRY_RUN, EVICT,   CORDON, RESTART_PODS,       ",
        "OBSERVE, EVICT,   CORDON, RESTART_PODS,       ",
    })
    void missingPermissionMessageNamesTheChartValueThatTheGroupsActionsNeed(
            Mode mode, PodAction ofPod, NodeAction ofNode, Fate fate, String value) {
        Optional<String> told = told(group(mode, ofPod, ofNode, fate));
        assertThat(told.map(message -> message.replaceAll(".*--set ", ""))).isEqualTo(Optional.ofNullable(value));
        assertThat(rights.stall(group(Mode.OBSERVE, ofPod, ofNode, fate))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "EVICT,   CORDON, '',                   true,  true",
        "EVICT,   CORDON, create pods/eviction, true,  false",
        "EVICT,   CORDON, create pods/eviction, false, false",
        "EVICT,   CORDON, patch nodes,          true,  false",
        "EVICT,   CORDON, patch nodes,          false, true",
        "DELETE,  NONE,   create pods/eviction, true,  true",
        "RESTART, CORDON, '',                   true,  false",
        "NONE,    NONE,   '',                   true,  false"
    })
    void groupIsBarredOnlyIfNoneOfItsActionsHasItsRights(
            PodAction ofPod, NodeAction ofNode, String right, boolean mayActOnNodes, boolean barred) {
        GroupSpec spec = group(Mode.ENFORCE, ofPod, ofNode, Fate.NOTIFY);
        given.add(right);
        told(spec);
        assertThat(rights.barsEveryAction(spec, true, mayActOnNodes)).isEqualTo(barred);
    }

    @Test
    void groupIsBarredWithoutTheWatchOfNodesButNotWithoutThatOfTheirLeases() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.RESTART, NodeAction.NONE, Fate.NOTIFY);
        rights.watches(Map.of("list leases.coordination.k8s.io in namespace kube-node-lease", ""));
        assertThat(rights.barsEveryAction(spec, true, true)).isFalse();
        rights.watches(Map.of("list nodes", ""));
        assertThat(rights.barsEveryAction(spec, true, true)).isTrue();
    }

    @Test
    void missingPermissionForARemediationTemplateNamesItsResourceAndChartValue() {
        given.add("patch nodes");
        assertThat(told(new TestingSpec()
                        .policy(new TestingPolicy(Mode.ENFORCE)
                                .node(NodeAction.REMEDIATION_TEMPLATE)
                                .template("fence.example/v1/FenceTemplate/fence")
                                .policy())
                        .spec()))
                .contains(
                        "The operator may not get fencetemplates.fence.example. Upgrade its chart with --reset-then-reuse-values --set"
                                + " nodeActions.templates={fencetemplates.fence.example}");
    }

    @Test
    void missingEvictionPermissionStallsTheGroupUntilItIsGranted() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.EVICT, NodeAction.NONE, Fate.NOTIFY);
        assertThat(told(spec))
                .contains("The operator may not " + EVICT
                        + ". Upgrade its chart with --reset-then-reuse-values --set podActions.enabled=true");
        given.add(EVICT);
        nowNanos += MINUTE;
        assertThat(told(spec)).isEmpty();
    }

    @Test
    void forbiddenRequestTriggersAnImmediatePermissionCheck() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.EVICT, NodeAction.NONE, Fate.NOTIFY);
        given.add(EVICT);
        assertThat(told(spec)).isEmpty();
        given.clear();
        assertThat(told(spec)).isEmpty();
        rights.ended(new Task.UpdateHistory(new TestingSpec().spec()), Result.blocked(Reason.RIGHTS_MISSING), nowNanos);
        assertThat(told(spec)).isPresent();
    }

    @Test
    void missingWatchPermissionsStallTheAffectedGroupsWithASortedList() {
        rights.watches(Map.of("watch pods in namespace b", "b"));
        assertThat(rights.stall(new TestingSpec().spec())).isEmpty();
        rights.watches(Map.of("watch pods in namespace shop", "shop", "list nodes", ""));
        assertThat(rights.stall(group(Mode.OBSERVE, PodAction.NONE, NodeAction.NONE, Fate.NOTIFY)))
                .contains(new Stall(
                        Stall.Kind.RIGHTS_MISSING,
                        "The operator's service account may not list nodes, watch pods in namespace shop. Grant that right,"
                                + " as the chart's roles do."));
        rights.watches(Map.of());
        assertThat(rights.stall(group(Mode.OBSERVE, PodAction.NONE, NodeAction.NONE, Fate.NOTIFY)))
                .isEmpty();
    }

    @Test
    void forcedDeletionNeedsTheRightToDeletePods() {
        given.add(EVICT);
        TestingPolicy policy =
                new TestingPolicy(Mode.ENFORCE).pod(PodAction.EVICT).forceDelete(true);
        assertThat(told(new TestingSpec().policy(policy.policy()).spec()).orElseThrow())
                .contains("may not delete pods", "podActions.enabled=true");
    }
}
