package dev.fusebox.operator.health.model;

import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Set;

/**
 * Tells the user, before anything has failed, how well a group's job is protected: what Fusebox would do after each
 * kind of fault, and which settings keep it from doing more. The operator derives this from the group's spec, pods and
 * workload, and shows it in the status.
 *
 * @param wrappedContainers the names of the containers whose commands run under a supervisor
 * @param agentVersions the releases of the group's agents
 * @param forecasts one for each {@link Fault}, in that order; empty until the group has had a pod
 * @param blockedRepairs for a group of servers, the repairs that its spec asks for, but that a safety rule would block
 *     after any fault
 * @param gaps the settings of the workload that defeat what the group's spec asks for
 * @param weaknesses what else keeps the spec from its full effect
 * @param watchesRanks whether the pods run {@code fusebox-run --watch-ranks}, which watches the job's PyTorch processes
 *     for hangs
 * @param ignoredOptions the options in the annotation {@code fusebox.dev/run-options} that {@code fusebox-run} could
 *     not use, with the reasons; empty for none
 */
public record Protection(
        List<String> wrappedContainers,
        List<String> agentVersions,
        List<Forecast> forecasts,
        List<BlockedRepair> blockedRepairs,
        List<WorkloadGap> gaps,
        Set<Weakness> weaknesses,
        boolean watchesRanks,
        String ignoredOptions) {

    /** The protection of a group whose pods this leader of the operator has not seen. */
    public static final Protection UNKNOWN =
            new Protection(List.of(), List.of(), List.of(), List.of(), List.of(), Set.of(), false, "");

    /**
     * Returns a copy without forecasts, for the time until the operator has read the PodDisruptionBudgets that they
     * depend on.
     */
    public Protection withoutForecasts() {
        return new Protection(
                wrappedContainers,
                agentVersions,
                List.of(),
                blockedRepairs,
                gaps,
                weaknesses,
                watchesRanks,
                ignoredOptions);
    }

    /** The kinds of fault. Users see the names in the status, so they must not change. */
    public enum Fault {
        CRASH,
        HANG,
        FROZEN_POD,
        LOST_NODE,
        /** The node looks healthy, but the job keeps failing on it. */
        BAD_NODE,
        DRAIN
    }

    /** What becomes of the job after a fault. Users see the names in the status, so they must not change. */
    public enum Outcome {
        /** The programs start again in the same pods. */
        RESTART,
        /** Pods are replaced without a person. */
        REPLACE,
        /** The node is closed to new pods, and the pod is replaced on another. */
        MOVE,
        /** Recovery waits for a person, a controller, Kubernetes' own slow eviction, or the fault's end. */
        WAIT,
        /** The other members are notified, and no recovery is promised. */
        NOTIFY,
        /** The fault is reported if Fusebox can see it, and no recovery is promised. */
        REPORT,
        /** Fusebox does not diagnose the fault. */
        UNNOTICED,
        /** The result depends on something that the operator has not seen. */
        UNKNOWN;

        /** Returns whether the job runs again by itself. */
        public boolean recovers() {
            return this == RESTART || this == REPLACE || this == MOVE;
        }
    }

    /** What the pods lack for the group's spec. */
    public enum Weakness {
        /** Only some commands run under fusebox-run. */
        PARTLY_WRAPPED,
        /** The spec asks for failed pods to be replaced, which needs fusebox-run, but no command runs under it. */
        REPLACES_WITHOUT_WRAPPER,
        /** The spec asks for failed pods to be replaced, but a pod has no controller that would create it again. */
        REPLACES_WITHOUT_CONTROLLER,
        /**
         * The spec asks the kubelet to rerun all containers of a pod, but a pod lacks the container restart rule for
         * that.
         */
        NO_RESTART_RULE
    }

    /** A setting of the spec, such as "nodeAction Cordon", with the rule that keeps it from any effect. */
    public record BlockedRepair(String setting, Reason rule) {}

    /**
     * What would happen after one kind of fault.
     *
     * @param noticed when Fusebox would notice the fault, as in "after 10 s"
     * @param follows what would happen next, in whole sentences
     * @param improve the one change that would give a better outcome; empty if there is none
     */
    public record Forecast(Fault fault, Outcome outcome, String noticed, String follows, String improve) {}
}
