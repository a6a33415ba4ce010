package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * When Fusebox may end a job's commands and start them again. In a workload that allows no retry, a program need not be
 * able to resume, and an end that no restart follows is final. Pure.
 */
public enum Restarts {
    /** The workload allows a retry, or its owner has asked for restarts. */
    ALLOWED,
    /**
     * The workload allows no retry, but its commands stay supervised. They start again after an interruption, and not
     * after their own failure, so no pause ends them.
     */
    AFTER_INTERRUPTIONS,
    /** The workload allows no retry, so its commands step aside at their start, with their ranks. */
    NONE;

    /**
     * Decides for a group. Until a supervisor has reported, its pod's spec counts.
     *
     * @param pods those that are neither terminating nor finished
     * @param reports those of a pod's supervisors for this group
     */
    public static Restarts of(List<PodFact> pods, int minMembers, Function<PodFact, Stream<SupervisorReport>> reports) {
        if (pods.stream().noneMatch(pod -> pod.command().rules().forbidsRetry())) {
            return ALLOWED;
        }
        boolean mayStepAside = pods.size() <= minMembers && keepTheirRanks(pods);
        for (PodFact pod : pods) {
            List<SupervisorReport> own = reports.apply(pod).toList();
            if (asksForRestarts(pod.command(), own)) {
                return ALLOWED;
            }
            mayStepAside &= mayStepAside(pod.command(), own, minMembers);
        }
        return mayStepAside ? NONE : AFTER_INTERRUPTIONS;
    }

    /** Decides for the group with that key, by its agents' latest reports. */
    public static Restarts of(List<PodFact> pods, int minMembers, AgentStates agents, String group) {
        return of(pods, minMembers, pod -> agents.supervisors(pod.uid()).of(group));
    }

    /** A {@code fusebox-run} that the user has written takes no orders, and restarts as its options say. */
    private static boolean asksForRestarts(CommandFact command, List<SupervisorReport> reports) {
        if (command.wrapped().isEmpty()) {
            return command.supervised();
        }
        return reports.isEmpty()
                ? !command.wrapped().get().defaultRestarts()
                        && command.options().restarts()
                : reports.stream().anyMatch(report -> report.getFailureLimit() > 1);
    }

    /**
     * A command stays supervised if it has {@code --restarts=0}, has run in an epoch, or belongs to an elastic job. So
     * does one whose supervisor is of 0.6.0, because that would start it without its rank.
     */
    private static boolean mayStepAside(CommandFact command, List<SupervisorReport> reports, int minMembers) {
        if (command.wrapped().isEmpty()) {
            return true;
        }
        boolean byDefault = reports.isEmpty()
                ? command.wrapped().filter(WrappedCommand::defaultRestarts).isPresent()
                : reports.stream()
                        .allMatch(report -> report.getFailureLimit() == 0
                                && report.getEpoch() == 0
                                && report.getOptions().hasNeedsRank());
        return byDefault && command.rules().size() <= minMembers;
    }

    /**
     * Returns whether a new pod would get the rank of the pod that it replaces. Where the controller does not number
     * its pods, it could get that of a running command instead, unless the workload ends with its first lost pod.
     */
    private static boolean keepTheirRanks(List<PodFact> pods) {
        return pods.stream().map(RankOrder::place).distinct().count() == pods.size()
                || pods.stream()
                        .map(pod -> pod.command().rules())
                        .filter(RunRules::forbidsRetry)
                        .allMatch(rules -> rules.newPod().evictionsLeft() <= 0);
    }
}
