package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.ApplicationCheck;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The validated spec of a FailureGroup.
 *
 * @param namespace of the group and its pods
 * @param name of the group
 * @param uid of the FailureGroup object
 * @param generation of the spec
 * @param selector the requirements that a pod must all meet
 * @param minMembers the fewest members with which an epoch forms
 * @param minMembersIsChosen false if minMembers is only the default, which does not let a job shrink
 * @param detection passed to the agents
 * @param fate what a burn does to the members
 * @param burnOnLeave whether a planned leave burns
 * @param reformsAutomatically whether the next epoch begins without waiting for a person
 * @param remediation what the operator may do
 * @param application how agents check the application; passed to them unchanged
 * @param resume the opaque value of the annotation {@link #RESUME}, or empty. A new value resumes a group that waits
 *     for a person
 * @param controllerRanks whether ranks follow the indexes of the job's controller, by the annotation {@link #RANKS}
 * @param groupReadiness whether pods are ready only in an intact epoch of minMembers, by {@link #READINESS}
 * @param readinessByConnections whether the server's connections decide about a silent member, by {@link #READINESS_BY}
 * @param type set by {@link #forType}; empty in a spec as it is stored, and until the group has had a pod
 */
public record GroupSpec(
        String namespace,
        String name,
        String uid,
        long generation,
        List<LabelRequirement> selector,
        int minMembers,
        boolean minMembersIsChosen,
        Detection detection,
        Fate fate,
        boolean burnOnLeave,
        boolean reformsAutomatically,
        RemediationPolicy remediation,
        Optional<ApplicationCheck> application,
        String resume,
        boolean controllerRanks,
        boolean groupReadiness,
        boolean readinessByConnections,
        Optional<GroupType> type) {
    /** The maximum size of a group. */
    public static final int MAX_MEMBERS = 1_000;

    /** With this minMembers, a group needs all its pods. A larger one declares that so many are enough. */
    public static final int DEFAULT_MIN_MEMBERS = 2;

    /** The time in which the result of an agent's check reaches the operator's rules. */
    public static final int CHECK_REPORT_SECONDS = 2;

    /** The annotation with which a user resumes a waiting group. */
    public static final String RESUME = "fusebox.dev/resume";

    /** With the value {@code controller}, this annotation sets {@link #controllerRanks}. */
    public static final String RANKS = "fusebox.dev/ranks";

    /** With the value {@code group}, this annotation sets {@link #groupReadiness}. */
    public static final String READINESS = "fusebox.dev/readiness";

    /** With the value {@code connections}, this annotation sets {@link #readinessByConnections}. */
    public static final String READINESS_BY = "fusebox.dev/readiness-by";

    public GroupSpec {
        selector = List.copyOf(selector);
        require(!selector.isEmpty(), "spec.selector must name at least one label");
        require(minMembers >= 2 && minMembers <= MAX_MEMBERS, "spec.minMembers must be 2 to " + MAX_MEMBERS);
        require(
                detection.getSuspicionTimeoutMilliseconds() >= detection.getHeartbeatIntervalMilliseconds(),
                "spec.detection.suspicionTimeoutMilliseconds must be at least heartbeatIntervalMilliseconds");
        require(
                (fate != Fate.RESTART_CONTAINERS && fate != Fate.RESTART_PODS) || remediation.maxActions() > 0,
                "spec.fate RestartContainers or RestartPods needs remediation.maxActions of at least 1");
        require(
                remediation.nodeAction() == RemediationPolicy.NodeAction.NONE || detection.getObserversPerMember() != 1,
                "spec.remediation.nodeAction needs detection.observersPerMember of at least 2");
        require(
                (remediation.nodeAction() == RemediationPolicy.NodeAction.REMEDIATION_TEMPLATE)
                        != remediation.template().isEmpty(),
                "spec.remediation.remediationTemplate goes with nodeAction RemediationTemplate, and with no other");
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Returns {@code namespace/name}, by which the operator and the agents identify the group. */
    public String key() {
        return namespace + "/" + name;
    }

    /** Returns a copy that allows no repairs, for use while the stored spec is invalid, or an agent is too old. */
    public GroupSpec withoutRemediation() {
        return with(minMembers, withoutHangLimits().detection, RemediationPolicy.DEFAULT, type);
    }

    /** Returns a copy under which a hang is only reported. */
    public GroupSpec withoutHangLimits() {
        Detection withoutBurns = detection.toBuilder()
                .clearHangBurnAfterSeconds()
                .clearHangBurnWhenAllWaitAfterSeconds()
                .clearHangBurnWhenLifelessAfterSeconds()
                .build();
        return with(minMembers, withoutBurns, remediation, type);
    }

    /** Returns the spec as it applies to a group of that type, which leaves each pod one source of repairs. */
    public GroupSpec forType(Optional<GroupType> found) {
        boolean leftToRecovery = found.filter(remediation::leavesPodsToRecovery).isPresent();
        return with(minMembers, detection, leftToRecovery ? remediation.withoutPodAction() : remediation, found);
    }

    /**
     * Returns the spec as it applies to commands under {@code fusebox-run}. Unless the user has chosen otherwise, an
     * epoch needs all the job's pods, and has {@link PatientTimeouts}.
     */
    public GroupSpec forSupervisedJob(int pods) {
        int needed = minMembersIsChosen ? minMembers : Math.clamp(pods, minMembers, MAX_MEMBERS);
        return with(needed, PatientTimeouts.fillIn(detection, groupReadiness), remediation, type);
    }

    private GroupSpec with(
            int itsMinMembers, Detection itsDetection, RemediationPolicy policy, Optional<GroupType> itsType) {
        return new GroupSpec(
                namespace,
                name,
                uid,
                generation,
                selector,
                itsMinMembers,
                minMembersIsChosen,
                itsDetection,
                fate,
                burnOnLeave,
                reformsAutomatically,
                policy,
                application,
                resume,
                controllerRanks,
                groupReadiness,
                readinessByConnections,
                itsType);
    }

    /** Returns an epoch's detection settings with this spec's hang settings. A hang never burns a paused group. */
    public Detection withHangSettings(Detection ofEpoch) {
        return ofEpoch.toBuilder()
                .setHangReportAfterSeconds(detection.getHangReportAfterSeconds())
                .setHangBurnAfterSeconds(
                        remediation.pauseRequests().isEmpty() ? detection.getHangBurnAfterSeconds() : 0)
                .setHangBurnWhenAllWaitAfterSeconds(
                        remediation.pauseRequests().isEmpty() ? detection.getHangBurnWhenAllWaitAfterSeconds() : 0)
                .setHangBurnWhenLifelessAfterSeconds(
                        remediation.pauseRequests().isEmpty() ? detection.getHangBurnWhenLifelessAfterSeconds() : 0)
                .build();
    }

    /** Returns whether the pod is in the group's namespace and matches its selector. */
    public boolean selects(PodFact pod) {
        if (!pod.namespace().equals(namespace)) {
            return false;
        }
        // A loop, because a new leader calls this for every pair of group and pod in a namespace.
        for (LabelRequirement requirement : selector) {
            if (!requirement.matches(pod.labels())) {
                return false;
            }
        }
        return true;
    }

    /** Returns the time that an agent needs to find that the application check fails, and to report that. */
    public Duration checkWindow() {
        long milliseconds = application
                .map(check -> ((long) check.getPeriodMilliseconds() + check.getTimeoutMilliseconds())
                        * check.getFailureThreshold())
                .orElse(0L);
        return Duration.ofMillis(milliseconds).plusSeconds(CHECK_REPORT_SECONDS);
    }

    public boolean isService() {
        return type.filter(GroupType::isService).isPresent();
    }

    public boolean isJob() {
        return type.filter(GroupType::isJob).isPresent();
    }

    public boolean isReplica() {
        return type.filter(GroupType::isReplica).isPresent();
    }

    /**
     * Returns whether the group is a model server's replica, and the pod's controller answers its loss with new
     * pods for the whole replica. Such a pod can be replaced without a fence: all old pods go, and a server writes no
     * checkpoint. The workload's rules are known only for a live pod, so any other counts by its owner alone.
     */
    public boolean recreatesReplicaOf(PodFact pod) {
        return mayRecreateReplicaOf(pod)
                && (!pod.live() || pod.command().rules().recreatesAllPods());
    }

    /** Returns the same as far as the pod's object shows it, for a pod that was read without its workload. */
    public boolean mayRecreateReplicaOf(PodFact pod) {
        return isReplica() && pod.owner().isLeaderWorkerSet();
    }

    /** Returns whether the fate or the repair of a pod needs the restart rule on the agent's container. */
    public boolean asksForRestartsInPlace() {
        return remediation.mode() == RemediationPolicy.Mode.ENFORCE
                && (fate == Fate.RESTART_CONTAINERS || remediation.podAction() == RemediationPolicy.PodAction.RESTART);
    }
}
