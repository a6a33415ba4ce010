package dev.fusebox.operator.health.model;

import dev.fusebox.operator.roster.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Set;

/**
 * What each kind of fault would do to a group's job.
 *
 * @param forecasts one for each {@link Fault}, in that order; empty until the group has had a pod
 * @param blockedRepairs what the spec of a service asks for, and the rules allow after no fault
 * @param gaps the settings of the workload that defeat what the group's spec asks for
 * @param weaknesses what else keeps the spec from its full effect
 * @param watchesRanks whether the supervisors report {@code --watch-ranks}
 * @param ignoredOptions what a supervisor has left out of the annotation, with the reasons; empty for nothing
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

    /** The protection of a group whose pods this leader has not seen. */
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
     * The forecast for one fault.
     *
     * @param noticed when, as in "after 10 s"
     * @param follows whole sentences
     * @param improve the one change that would help; empty if there is none
     */
    public record Forecast(Fault fault, Outcome outcome, String noticed, String follows, String improve) {}
}
