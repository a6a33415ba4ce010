package dev.fusebox.operator.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests;
import dev.fusebox.operator.kubernetes.requests.KubernetesApi.GroupNow;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.ReplacementSituation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The worker neither closes a node nor evicts a pod for a move that the pod's volume rules out. */
class PinnedMoveTest {
    private static final String IN_SHOP = "/api/v1/namespaces/shop";
    private static final String LOCAL = "kubernetes.io/hostname";
    private static final String ZONAL = "topology.kubernetes.io/zone";

    private final TestingNodes nodes = new TestingNodes();
    private final ApiRequests withoutRightToClaims =
            (method, path, type, body) -> path.contains("/persistentvolumeclaims/")
                    ? new ApiRequests.Reply(403, ApiServerModel.parse("{}"))
                    : nodes.server.send(method, path, type, body);

    private void create(String collection, String json) {
        nodes.server.send("POST", collection, "application/json", json);
    }

    /** Creates a group, and its pod on n0 with a volume whose affinity has that key. */
    private void createJob(String mode, String affinityKey) {
        create("/apis/fusebox.dev/v1alpha1/namespaces/shop/failuregroups", """
                {"metadata": {"name": "cart", "namespace": "shop", "generation": 1},
                 "spec": {"selector": {"matchLabels": {"app": "cart"}},
                          "remediation": {"mode": "%s", "replace": true}},
                 "status": {"repairs": {"resumeHash": "0", "exhausted": false, "actions": []}}}
                """.formatted(mode));
        create(IN_SHOP + "/pods", """
                {"metadata": {"name": "cart-0", "namespace": "shop", "labels": {"app": "cart"}, "ownerReferences": [
                   {"apiVersion": "batch/v1", "kind": "Job", "name": "cart", "uid": "j", "controller": true}]},
                 "spec": {"nodeName": "n0", "volumes": [{"persistentVolumeClaim": {"claimName": "data"}}]},
                 "status": {"phase": "Running"}}
                """);
        create(IN_SHOP + "/persistentvolumeclaims", """
                {"metadata": {"name": "data"}, "spec": {"volumeName": "disk"}}
                """);
        create("/api/v1/persistentvolumes", """
                {"metadata": {"name": "disk"}, "spec": {"nodeAffinity": {"required": {"nodeSelectorTerms": [
                   {"matchExpressions": [{"key": "%s", "operator": "In", "values": ["a"]}]}]}}}}
                """.formatted(affinityKey));
    }

    /** Runs the first step of the pod's move: the taint, or the eviction from a node that a person has cordoned. */
    private Result move(boolean cordoned, ApiRequests through) {
        nodes.patch("n0", Map.of("spec", Map.of("unschedulable", cordoned)));
        GroupNow group = nodes.api.group("shop/cart").found().orElseThrow();
        ReplacementSituation plan = new ReplacementSituation(
                !cordoned,
                true,
                2,
                new Removal(Removal.Ground.REPEATED_FAILURE, new RemovalId(RemovalId.Kind.MOVE, 2, "r", 1), List.of()),
                nodes.view(new Grants(Set.of(), Set.of("shop"), false, false)).figures(),
                group.spec().orElseThrow(),
                group.history(),
                nodes.api.pod("shop", "cart-0").found().orElseThrow(),
                Optional.of(nodes.node("n0")),
                TestingNodes.START);
        return nodes.run(new Task.Repair(plan, 0, () -> false), through);
    }

    private boolean hasActed() {
        return nodes.node("n0").tainted()
                || nodes.api.pod("shop", "cart-0").found().filter(PodFact::live).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void podWithAVolumeOfItsZoneMoves(boolean cordoned) {
        createJob("Enforce", ZONAL);

        assertThat(move(cordoned, nodes.server)).isEqualTo(Result.DONE);
        assertThat(hasActed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void podWithAVolumeOnItsNodeStaysAndSpendsNoBudget(boolean cordoned) {
        createJob("Enforce", LOCAL);

        assertThat(move(cordoned, nodes.server)).isEqualTo(Result.blocked(Reason.VOLUME_PINS_POD));
        assertThat(hasActed()).isFalse();
        assertThat(nodes.api.group("shop/cart").found().flatMap(GroupNow::history))
                .hasValueSatisfying(history -> assertThat(history.actions()).isEmpty());
    }

    @Test
    void podStaysWhileItsClaimCannotBeRead() {
        createJob("Enforce", ZONAL);

        assertThat(move(false, withoutRightToClaims).blockedBy()).isPresent();
        assertThat(hasActed()).isFalse();
    }

    @Test
    void dryRunNeedsNoRightToReadClaims() {
        createJob("DryRun", ZONAL);

        assertThat(move(false, withoutRightToClaims)).isEqualTo(Result.DRY_RUN);
    }
}
