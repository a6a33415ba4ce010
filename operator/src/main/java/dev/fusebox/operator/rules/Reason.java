package dev.fusebox.operator.rules;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a repair is not made, in the order of the checks. The names are public; docs/reference/judgement.md lists them.
 */
public enum Reason {
    NO_SECOND_WITNESS(
            "the operator cannot confirm the pod's silence, so it waits for the node's Lease; let it reach the pods' ports"),
    TOO_MANY_MARKS("maxUnhealthy pods are out of their Services already, so this one stays in them"),
    ROLLOUT_WOULD_DELETE(
            "its DaemonSet is being updated, and would delete the silent pod once it is unready, so it stays in its Services"),
    LAST_ENDPOINT("the pod is the last ready endpoint of a Service, so it stays in its Services"),
    MODE_OBSERVE("the mode is Observe, so pods and nodes are left alone; set Enforce to repair them"),
    PAUSED("the group is paused; run kubectl fusebox resume to go on"),
    NO_ACTION_CONFIGURED("the spec allows no action on the pod; set a podAction that repairs it"),
    MARK_ONLY("podAction MarkUnready asks for no repair after the mark; set another podAction to repair the pod"),
    NODE_ACTIONS_NOT_ALLOWED("the chart's nodeActions.namespaces does not name this namespace; add it there"),
    POD_EXCLUDED("the pod has opted out; remove its fusebox.dev/exclude-from-remediation to repair it"),
    POD_ENDING("the pod is already terminating or has finished, so it needs no repair"),
    OWNER_RESTARTS_GROUP("on a live node, the pod is left to its LeaderWorkerSet or JobSet; check that owner"),
    NOBODY_REPLACES_IT("no controller would replace the pod, so it stays; replace it by hand"),
    NODE_UNKNOWN("its node is deleted or unknown, so Fusebox waits; check the chart's nodeFacts.enabled"),
    NODE_EXCLUDED("the node has opted out; remove its fusebox.dev/exclude-from-remediation to repair it"),
    CONTROL_PLANE_NODE("the node runs the control plane, so Fusebox leaves it alone; repair it by hand"),
    NODE_MAINTENANCE("the node is marked for maintenance, so Fusebox waits until that ends"),
    ALREADY_CORDONED("the node is already cordoned or being remediated, so Fusebox leaves it as it is"),
    NEEDS_FORCE_DELETE(
            "a StatefulSet cannot replace a pod on a silent node, so it stays; set forceDelete, or fence the node"),
    POD_BOUND_TO_NODE("a DaemonSet cannot replace a pod on a silent node, so it stays; bring the node back"),
    RESTART_MAY_STRAND(
            "init containers may fail at a restart, and Fusebox could not evict the pod then; set the chart's podActions.enabled"),
    REPAIR_DID_NOT_HELP(
            "the pod's predecessor was removed from the same node for the same fault, so this one stays; check the node"),
    CRASH_LOOP("the pod keeps crashing, and has passed no check since it was created or restarted; read its log"),
    MEMBER_STARTING(
            "the pod is starting, so Fusebox waits while its init containers run or its startup probe has time"),
    BREAKER_OPEN("too many members (maxUnhealthy) or nodes fail, so Fusebox waits; look for a shared cause"),
    STORM_ACTIVE("many members have just failed at once, so Fusebox waits for stormCooldownSeconds"),
    TOO_FEW_AGENTS("under 60 % of the agents reach the operator, so Fusebox waits; check the network policies"),
    FATE_OVER("the pod no longer shares the fate of a burnt epoch, so it stays"),
    RECOVERED_SINCE("the pod's agent no longer reports a failure, so the pod stays"),
    ANSWERED_SINCE("another member reaches the pod, so it stays"),
    ONLY_ITS_OWN_POD("the pod's agent still answers, so its node is left alone"),
    NO_QUORUM("two other nodes must confirm the failure, or one if the node is dead, so Fusebox waits for that"),
    NO_FRESH_PROBES("too few members have confirmed the failure so far, so Fusebox waits for their probes"),
    ONE_ZONE_ONLY("only one zone confirms the failure, so Fusebox waits; check the links between zones"),
    CHANNEL_UNKNOWN("the state of the pod or its node is unknown, so Fusebox waits; check the API server"),
    PARTITION_SUSPECTED("only its peers cannot reach the pod, so it stays; check the network between pods"),
    LEASE_FRESH("the node still renews its Lease, so it is left alone"),
    LEASE_NOT_EXPIRED("the node's Lease is late, and Fusebox waits until it has expired"),
    NODE_STILL_READY("Kubernetes still shows the node as Ready, so Fusebox waits; it may return, or get the new pod"),
    PEERS_ONLY("Kubernetes sees no fault in the pod, so it stays; set actOnPeersOnly to evict such pods"),
    PEERS_ONLY_NEVER_DELETE("Kubernetes sees no fault in the pod, so it is not deleted; set podAction to Evict"),
    PEERS_TOO_FEW("under three quarters of the probing members confirm the failure, so Fusebox waits"),
    PEERS_NOT_STABLE("only peers confirm the failure, so Fusebox waits until it has lasted 30 s"),
    SERVER_STILL_ANSWERS(
            "the pod passes its readiness probe, and only its agent is known to be silent, so it stays; check that agent and the node's pod network"),
    NODE_HAS_LIVE_MEMBERS("a member on the node still answers, so the node is left alone; check its kubelet"),
    OTHER_NODES_NOT_FINE("over a tenth of the nodes are silent, so Fusebox waits; check the cluster's network"),
    NODE_PACING("Fusebox already holds as many running nodes as it may; repair one of them to go on"),
    OPERATOR_MAY_BE_CUT_OFF(
            "the operator hears too few agents or nodes, so the pod stays; check the network between them"),
    MAY_RUN_UNPROTECTED("the pod's command may run unprotected, so the pod stays; check its network"),
    SHARED_CAUSE("most pods cannot reach each other, so new ones would not help; check the network policies"),
    WITHIN_LOAD_TIME("the replica may still return, so Fusebox waits for as long as a load may take, up to an hour"),
    OTHER_REPLICA_STARTING("another replica of the server ends or loads, so Fusebox waits for it up to an hour"),
    WOULD_END_WORKLOAD(
            "an eviction would end the workload, so the pod stays; let its failure policy ignore disruptions"),
    BACKING_OFF("several new pods of this rank have not helped, so Fusebox waits up to an hour; check their events"),
    LEDGER_UNKNOWN("past repairs cannot be read or recorded, so none is made; see the operator's log"),
    BUDGET_EXHAUSTED("maxActions is used up; find the cause, then give the annotation fusebox.dev/resume a new value"),
    BUDGET_DELAYS("maxActions is used up, so Fusebox waits until an earlier repair is older than windowSeconds"),
    TOO_SOON("the group has just had a repair, so Fusebox waits for at least minIntervalSeconds"),
    WARMING_UP("the leader is new, or has just regained the API server, so Fusebox waits up to a minute"),
    LOOP_LATE("the operator is overloaded, so Fusebox waits; give it more CPU"),
    KUBELET_RESTARTS("the kubelet restarts the pod's container, so Fusebox waits for up to three restarts"),
    WITHIN_PATIENCE("Fusebox waits patienceSeconds for a failed pod to recover, and 5 s before it evicts a survivor"),
    LIVENESS_PROBE_FIRST("the pod's liveness probe may bring it back sooner, so Fusebox waits for that"),
    WITHIN_FENCE_TIME("the pod's program may still run, so Fusebox waits for its end or the fence time"),
    WITHIN_START_TIME(
            "the silent pod may return intact, so Fusebox waits for as long as its startup probe allows, up to ten minutes"),
    OTHER_MEMBER_STARTING(
            "the pod may only be slow, so Fusebox waits up to ten minutes for a member that is starting or away"),
    NEEDED_FOR_QUORUM(
            "the pod is slow but answers, and another member is away or no majority is healthy without it, so it stays"),
    ANSWERS_LATE(
            "the pod is slow but answers, and may recover sooner than it would restart, so Fusebox waits ten minutes"),
    NOT_LEADING("another replica of the operator leads now, and decides again"),
    READ_NOT_FRESH("a request failed or the facts may have changed, so Fusebox decides again"),
    NODE_LEASE_HELD_BY_OTHER("another operator repairs the node, so Fusebox waits until it has finished"),
    NODE_LEASE_UNKNOWN("the node's lock in medik8s-leases is unavailable; set the chart's nodeActions.sharedLeases"),
    VOLUME_PINS_POD("a volume of the pod exists only on its node, so the pod stays there; repair the node"),
    PDB_BLOCKED("a PodDisruptionBudget refuses the repair; check that budget"),
    ADMISSION_REFUSED("an admission webhook or policy refuses the request; see the operator's log"),
    RIGHTS_MISSING("the operator lacks the right; see the chart's values podActions and nodeActions"),
    TEMPLATE_MISSING("the remediationTemplate does not exist; create it in the operator's namespace"),
    RESTART_REFUSED("the pod's agent refuses the restart; see its log, or set podAction to Evict");

    private final String message;

    Reason(String message) {
        this.message = message;
    }

    /** Returns the sentence for users. It has no figures, so it stays true without another status write. */
    public String message() {
        return message;
    }

    /** Returns whether the owner of the group, the pod or the node has asked for no repair. */
    boolean isOwnersWish() {
        return this == PAUSED || isUnasked() || this == POD_EXCLUDED || this == NODE_EXCLUDED;
    }

    /** Returns whether the spec names no such repair. */
    public boolean isUnasked() {
        return this == NO_ACTION_CONFIGURED || this == MARK_ONLY;
    }

    /** Returns the name that conditions, events and metrics show. */
    public String text() {
        return camelCase(name());
    }

    /** Converts the name of a constant. */
    public static String camelCase(String constant) {
        return Stream.of(constant.split("_"))
                .map(word -> word.equals("PDB")
                        ? word
                        : word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }
}
