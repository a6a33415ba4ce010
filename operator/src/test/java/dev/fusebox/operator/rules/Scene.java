package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.NodeAction;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.rules.Evidence.Probes;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.proto.v1.Fate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** A pod of a group of eight on a dead node, in a cluster of twenty. Every rule just allows its eviction. */
final class Scene {
    static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    final TestingPolicy policy = new TestingPolicy(Mode.ENFORCE)
            .pod(PodAction.EVICT)
            .node(NodeAction.CORDON)
            .nodeCondition("GpuXidError=True");
    final TestingSpec spec = new TestingSpec();
    final TestingPod pod = new TestingPod("a").labels(Map.of("app", "cart"));
    boolean onNode;
    SelfReport selfReport = SelfReport.NOTHING;
    Probes probes = new Probes(5, 5, 5, false, false);
    long detachedSeconds = 30;
    Lease lease = Lease.EXPIRED;
    boolean liveNeighbour;
    long failedSeconds = 30;
    Evidence.Silence silence = Evidence.Silence.UNCONFIRMED;
    int unhealthy = 1;
    long calmSeconds = 60;
    int attached = 10;
    int nodes = 20;
    int stale = 1;
    int staleWithMembers = 1;
    int staleWithPods = 1;
    int heldAlive;
    boolean fitsQuota = true;
    boolean hasWorkers = true;
    Set<String> namespaces = Set.of(Grants.ALL);
    Set<String> unattended = Set.of();
    boolean ordinaryRights = true;
    long leadingSeconds = 60;
    boolean loopLate;
    boolean nodeKnown = true;
    ConditionStatus nodeReady = ConditionStatus.TRUE;
    boolean controlPlane;
    boolean nodeExcluded;
    boolean maintenance;
    boolean unschedulable;
    String marker = "";
    String condition = "GpuXidError=False";
    long epoch = 2;
    Members members = Members.STARTED;
    NodeFact.Closure closure = NodeFact.Closure.NONE;
    boolean tainted;
    Optional<Removal> removal = Optional.empty();
    Optional<RepairHistory> history = Optional.of(new RepairHistory("0", List.of(), false));

    /** Asks about the node. */
    Scene node() {
        onNode = true;
        return this;
    }

    /** Asks about a remediation of the node. */
    Scene fence() {
        node().policy.node(NodeAction.REMEDIATION_TEMPLATE).template("fence.example/v1/FenceTemplate/fence");
        return this;
    }

    /** The pod belongs to a JobSet, and Kubernetes has noticed the dead node. */
    Scene inJobSet() {
        pod.owner(new Owner("jobset.x-k8s.io/v1alpha2", "JobSet", "j", "u"));
        nodeReady = ConditionStatus.UNKNOWN;
        return this;
    }

    /** The pod belongs to a workload of that kind. */
    Scene ownedBy(String kind) {
        pod.owner(new Owner("apps/v1", kind, "cart", "u"));
        return this;
    }

    /** One other node confirms the failure, and Kubernetes has noticed the dead node. */
    Scene inPair() {
        nodeReady = ConditionStatus.UNKNOWN;
        return probed(1, 1, 1);
    }

    /** Carries out nodeAction some time ago, as the worker does, and then asks about the pod. */
    Scene cordoned(int secondsAgo) {
        RepairHistory before = history.orElseThrow();
        RepairHistory.Entry entry = node().situation().missingEntry(before).orElseThrow();
        history = Optional.of(before.with(
                new RepairHistory.Entry(entry.id(), entry.action(), entry.uid(), NOW.minusSeconds(secondsAgo)),
                policy.policy()));
        marker = "shop/cart/" + entry.id();
        unschedulable = true;
        onNode = false;
        return this;
    }

    /** The pod terminates, no member is left to probe it, and every rule just allows its forced deletion. */
    Scene stuck() {
        policy.forceDelete(true);
        pod.ending(true);
        nodeReady = ConditionStatus.UNKNOWN;
        silence = Evidence.Silence.FENCED;
        return probed(0, 0, 0);
    }

    /** A device of the pod is unhealthy, and the kubelet would restart a container. */
    Scene unhealthyDevice() {
        pod.containers(new PodFact.Containers(false, OptionalInt.of(0), 0, "", false, true));
        return this;
    }

    /** Only peers and the lost stream speak against the pod, and the owner accepts that. */
    Scene frozen() {
        lease = Lease.FRESH;
        policy.actOnPeersOnly(true);
        return this;
    }

    /** Only peers speak against the pod. */
    Scene partitioned() {
        lease = Lease.FRESH;
        detachedSeconds = -1;
        return this;
    }

    /** The application has failed on a healthy node. */
    Scene failed() {
        partitioned().selfReport = SelfReport.FAILED;
        probes = new Probes(0, 0, 0, false, true);
        return this;
    }

    /** The pod survived a burn under fate RestartPods. */
    Scene burnt() {
        failed().selfReport = SelfReport.BURNT;
        spec.fate(Fate.RESTART_PODS);
        return this;
    }

    /** The node has the named condition. */
    Scene faulty() {
        condition = "GpuXidError=True";
        namespaces = Set.of("shop");
        return this;
    }

    /** The node has Fusebox's cordon. */
    Scene held() {
        marker = "shop/cart/1";
        unschedulable = true;
        return this;
    }

    /** The application runs and has never restarted, and a sidecar waits for its next start. */
    Scene sidecarBackingOff(int restarts) {
        pod.containers(new PodFact.Containers(false, OptionalInt.of(restarts), 0, "", false));
        return this;
    }

    /** The container waits for its next start. */
    Scene backingOff(int restarts) {
        pod.containers(new PodFact.Containers(true, OptionalInt.of(restarts), restarts, "", false));
        return this;
    }

    Scene container(ContainerStart.Stage stage, boolean ready) {
        ContainerStart start = new ContainerStart(stage, Optional.empty(), 0, false, ready, false, Optional.empty());
        pod.containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", false, false, start));
        return this;
    }

    /** Adds an earlier restart in place. */
    Scene restarted(int secondsAgo) {
        history = history.map(h -> h.with(
                new RepairHistory.Entry("other", "Restart", "b", NOW.minusSeconds(secondsAgo)), policy.policy()));
        return this;
    }

    /** Sets the results of the probes. */
    Scene probed(int asked, int failing, int steady) {
        probes = new Probes(asked, failing, steady, false, false);
        return this;
    }

    /** Adds an earlier action. */
    Scene acted(String id, int secondsAgo) {
        history = history.map(
                h -> h.with(new RepairHistory.Entry(id, "Evict", "b", NOW.minusSeconds(secondsAgo)), policy.policy()));
        return this;
    }

    NodeFact nodeFact() {
        return new NodeFact(
                "n1",
                "uid-of-n1",
                "",
                nodeReady,
                controlPlane,
                nodeExcluded,
                maintenance,
                unschedulable,
                tainted,
                marker,
                NodeStanding.NONE,
                Set.of(condition),
                closure);
    }

    Situation replacement() {
        RepairSituation facts = situation();
        return new ReplacementSituation(
                onNode,
                fitsQuota,
                epoch,
                removal.orElseThrow(),
                facts.cluster(),
                facts.spec(),
                history,
                facts.pod(),
                facts.node(),
                NOW);
    }

    RepairSituation situation() {
        Evidence evidence = new Evidence(
                selfReport,
                probes,
                detachedSeconds < 0 ? OptionalLong.empty() : OptionalLong.of(detachedSeconds),
                lease,
                liveNeighbour,
                failedSeconds,
                silence);
        Limits.Cluster cluster = new Limits.Cluster(
                nodes,
                stale,
                staleWithMembers,
                staleWithPods,
                heldAlive,
                hasWorkers,
                new Grants(namespaces, unattended, ordinaryRights, ordinaryRights),
                leadingSeconds,
                loopLate);
        return new RepairSituation(
                onNode,
                epoch,
                evidence,
                new Limits(8, unhealthy, calmSeconds, 10, attached, cluster),
                spec.policy(policy.policy()).spec(),
                history,
                pod.fact(),
                Optional.of(nodeFact()).filter(_ -> nodeKnown),
                NOW,
                members);
    }
}
