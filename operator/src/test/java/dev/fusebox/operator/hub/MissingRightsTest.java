package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.RemediationView.Stall;
import dev.fusebox.operator.remediation.Job;
import dev.fusebox.operator.remediation.Result;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.RemediationPolicy.NodeAction;
import dev.fusebox.operator.roster.RemediationPolicy.PodAction;
import dev.fusebox.operator.roster.TestingPolicy;
import dev.fusebox.operator.roster.TestingSpec;
import dev.fusebox.proto.v1.Fate;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingRightsTest {
    private static final String EVICT = "create pods/eviction";
    private static final long MINUTE = 60_000_000_000L;

    private final MissingRights rights = new MissingRights();
    private final Set<String> given = new HashSet<>();
    private long nowNanos;

    private static GroupSpec group(Mode mode, PodAction ofPod, NodeAction ofNode, Fate fate) {
        return new TestingSpec()
                .fate(fate)
                .policy(new TestingPolicy(mode).pod(ofPod).node(ofNode).policy())
                .spec();
    }

    /** Asks all that is due, as the hub does, of an API server that allows what is given. */
    private Optional<String> told(GroupSpec spec, boolean restartsInPlace) {
        Optional<Job.Ask> due = rights.due(MissingRights.needs(spec, restartsInPlace), nowNanos);
        while (due.isPresent()) {
            Job.Ask ask = due.get();
            boolean may = given.contains(ask.verb() + " " + ask.resource());
            rights.ended(ask, may ? Result.Kind.DONE : Result.Kind.FORBIDDEN, nowNanos);
            due = rights.due(MissingRights.needs(spec, restartsInPlace), nowNanos);
        }
        return rights.stall("b", MissingRights.needs(spec, restartsInPlace)).map(Stall::message);
    }

    @ParameterizedTest
    @CsvSource({
        "ENFORCE, EVICT,   NONE,   NOTIFY,             true,  podActions.enabled=true",
        "ENFORCE, DELETE,  NONE,   NOTIFY,             true,  podActions.enabled=true",
        "ENFORCE, RESTART, NONE,   NOTIFY,             false, podActions.enabled=true",
        "ENFORCE, NONE,    NONE,   RESTART_PODS,       true,  podActions.enabled=true",
        "ENFORCE, RESTART, CORDON, NOTIFY,             true,  nodeActions.enabled=true",
        "ENFORCE, EVICT,   CORDON, RESTART_PODS,       true,  'podActions.enabled=true,nodeActions.enabled=true'",
        "ENFORCE, RESTART, TAINT,  NOTIFY,             true,  nodeActions.enabled=true",
        "ENFORCE, RESTART, NONE,   RESTART_CONTAINERS, true,  ",
        "DRY_RUN, EVICT,   CORDON, RESTART_PODS,       false, ",
        "OBSERVE, EVICT,   CORDON, RESTART_PODS,       false, ",
    })
    void aGroupIsToldWhatToSetForWhatItWantsDone(
            Mode mode, PodAction ofPod, NodeAction ofNode, Fate fate, boolean restartsInPlace, String value) {
        Optional<String> told = told(group(mode, ofPod, ofNode, fate), restartsInPlace);
        assertThat(told.map(message -> message.replaceAll(".*--set ", ""))).isEqualTo(Optional.ofNullable(value));
        assertThat(rights.stall("b", MissingRights.needs(group(Mode.OBSERVE, ofPod, ofNode, fate), restartsInPlace)))
                .isEmpty();
    }

    @Test
    void aTemplateIsNamedAsItsDefinitionIs() {
        given.add("patch nodes");
        assertThat(told(
                        new TestingSpec()
                                .policy(new TestingPolicy(Mode.ENFORCE)
                                        .node(NodeAction.REMEDIATION_TEMPLATE)
                                        .template("fence.example/v1/FenceTemplate/fence")
                                        .policy())
                                .spec(),
                        true))
                .contains("the operator may not get fencetemplates.fence.example: upgrade its chart with --set"
                        + " nodeActions.templates={fencetemplates.fence.example}");
    }

    @Test
    void itIsSaidInOneLineAndGoesOnceTheRightIsGiven() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.EVICT, NodeAction.NONE, Fate.NOTIFY);
        assertThat(told(spec, true))
                .contains("the operator may not " + EVICT + ": upgrade its chart with --set podActions.enabled=true");
        given.add(EVICT);
        nowNanos += MINUTE;
        assertThat(told(spec, true)).isEmpty();
    }

    @Test
    void whoIsRefusedAsksAtOnce() {
        GroupSpec spec = group(Mode.ENFORCE, PodAction.EVICT, NodeAction.NONE, Fate.NOTIFY);
        given.add(EVICT);
        assertThat(told(spec, true)).isEmpty();
        given.clear();
        assertThat(told(spec, true)).isEmpty();
        rights.ended(new Job.ReadLedger(), Result.Kind.FORBIDDEN, nowNanos);
        assertThat(told(spec, true)).isPresent();
    }

    @Test
    void whatMayNotBeSeenEveryGroupIsToldOnceAndInAFixedOrder() {
        rights.watches(Map.of("watch pods in namespace b", "b"));
        assertThat(rights.stall("a", Stream.empty())).isEmpty();
        rights.watches(Map.of("watch pods in namespace b", "b", "list nodes", ""));
        assertThat(rights.stall("b", Stream.empty()))
                .contains(new Stall(
                        Stall.Kind.RIGHTS_MISSING,
                        "the operator's service account may not list nodes, watch pods in namespace b: grant it, as the"
                                + " chart's roles do"));
        rights.watches(Map.of());
        assertThat(rights.stall("b", Stream.empty())).isEmpty();
    }
}
