package dev.fusebox.operator.health.model;

import dev.fusebox.operator.roster.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Set;

/**
 * Tells the user, before anything has failed, how well a group's job is protected: what Fusebox would do after each
 * kind of fault, and which settings keep it from doing more. The operator derives this from the group's spec, pods and
 * workload, and shows it in the status.
 *
 * @param wrappedContainers the names of the containers whose commands run under {@code fusebox-run}
 * @param agentVersions the releases of the Fusebox agents in the pods
 * @param forecasts one for each {@link Fault}, in that order; empty until the group has had a pod
 * @param blockedRepairs the repairs that a service's spec asks for, but that a rule would block after any fault
 * @param gaps the settings of the workload that defeat what the group's spec asks for
 * @param weaknesses what else keeps the spec from its full effect
 * @param watchesRanks whether the pods report {@code fusebox-run --watch-ranks}
 * @param ignoredOptions the options of the pod's annotation that {@code fusebox-run} has left out, with the reasons;
 *     empty for none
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

    /** The kinds of fault. The names are public. */
    public enum Fault {
        CRASH,
        HANG,
        FROZEN_POD,
        LOST_NODE,
        BAD_NODE,
        DRAIN
    }

    /** What becomes of the job. The names are public, and docs/reference/status.md explains them. */
    public enum Outcome {
        RESTART,
        REPLACE,
        MOVE,
        WAIT,
        NOTIFY,
        REPORT,
        UNNOTICED,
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
        /** The spec asks for replacements, but no command runs under fusebox-run. */
        REPLACES_WITHOUT_WRAPPER,
        /** The spec asks for replacements, but a pod has no controller. */
        REPLACES_WITHOUT_CONTROLLER,
        /** The spec asks for restarts in place, but a pod lacks the rule for them. */
        NO_RESTART_RULE,
        /** The spec has a setting that an agent does not know. */
        OLD_AGENTS,
        /** A job's profile has the timeouts of a server. */
        QUICK_TIMEOUTS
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
