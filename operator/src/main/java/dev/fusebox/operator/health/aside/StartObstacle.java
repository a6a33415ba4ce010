package dev.fusebox.operator.health.aside;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WorkloadState;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.RunAdvice.Action;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Why a created group can begin no epoch for its wrapped commands, however long they wait. {@link #find} is pure.
 *
 * @param why whole sentences, with what the user can do
 * @param seconds how long the obstacle must last, so that a passing state decides nothing
 */
record StartObstacle(Action action, String why, long seconds) {
    private static final long SETTLE_SECONDS = 10;

    /**
     * Returns the first obstacle.
     *
     * @param wrapped the selected pods with such a command; not empty
     */
    static Optional<StartObstacle> find(List<PodFact> wrapped, Evaluation now, CurrentEpoch epoch) {
        Optional<RunRules> known = wrapped.stream()
                .map(pod -> pod.command().rules())
                .filter(rules -> rules.size() > 0)
                .findFirst();
        if (known.filter(RunRules::watchedOnly).isPresent()) {
            return of(
                    Action.STEP_ASIDE,
                    "Fusebox only watches this kind of workload. Remove the label fusebox.dev/run.",
                    0);
        }
        boolean needRanks = wrapped.stream()
                .flatMap(pod -> pod.command().wrapped().stream())
                .anyMatch(WrappedCommand::needsRanks);
        Action alone = needRanks || known.isEmpty() ? Action.WAIT : Action.STEP_ASIDE;
        return first(now.pods().selected(), pod -> pod.command().aside())
                .flatMap(pod -> of(
                        alone,
                        "The command of " + pod.name()
                                + " runs without a group. To get one, delete all such pods at once.",
                        alone == Action.WAIT ? SETTLE_SECONDS : 0))
                .or(() -> known.filter(rules -> epoch.phase() == GroupPhase.GATHERING)
                        .flatMap(rules -> ofWorkload(rules, needRanks, now)
                                .or(() -> ofReadiness(wrapped, alone, now.pods(), epoch.number()))
                                .or(() -> ofMissingAgent(alone, now.pods()))));
    }

    private static Optional<StartObstacle> ofWorkload(RunRules rules, boolean needRanks, Evaluation now) {
        GroupPods pods = now.pods();
        if (pods.selected().size() >= pods.minMembers()) {
            return Optional.empty();
        }
        if (rules.state() == WorkloadState.FINISHED || rules.state() == WorkloadState.FAILED) {
            return of(Action.EXIT, "The workload is over, and its controller replaces no pod.", SETTLE_SECONDS);
        }
        long succeeded = pods.all().stream().filter(PodFact::hasSucceeded).count();
        if (rules.state() == WorkloadState.SHRUNK || (succeeded > 0 && rules.size() - succeeded < pods.minMembers())) {
            return of(
                    needRanks ? Action.EXIT : Action.STEP_ASIDE,
                    "A member has ended, and its controller does not replace it.",
                    SETTLE_SECONDS);
        }
        return rules.noGroup()
                .filter(none -> none.stepsAside(now.nowNanos()))
                .flatMap(none -> of(Action.STEP_ASIDE, none.why(), SETTLE_SECONDS));
    }

    /** A probe that passes without the program holds up no pod, so it gets the time to do that. */
    private static Optional<StartObstacle> ofReadiness(
            List<PodFact> wrapped, Action alone, GroupPods pods, long epoch) {
        long started = pods.selected().stream()
                .filter(pod -> pod.injected() && (pod.running() || epoch > 0))
                .count();
        return first(
                        wrapped,
                        pod -> pod.command().rules().holdsUpPeers()
                                && pod.running()
                                && probeSeconds(pod).isPresent())
                .filter(pod -> started < pods.minMembers())
                .flatMap(pod -> of(
                        alone,
                        "The " + pod.owner().kind() + " holds other pods back until " + pod.name()
                                + " is ready, which needs its program. To get a group, let all pods start at once.",
                        SETTLE_SECONDS + probeSeconds(pod).orElseThrow()));
    }

    /** The rolling update of a StatefulSet brings the missing agents. */
    private static Optional<StartObstacle> ofMissingAgent(Action alone, GroupPods pods) {
        return first(
                        pods.selected(),
                        pod -> !pod.injected() && !pod.owner().kind().equals("StatefulSet"))
                .filter(pod ->
                        pods.selected().stream().filter(PodFact::injected).count() < pods.minMembers())
                .flatMap(pod -> of(
                        alone,
                        "The pod " + pod.name()
                                + " has no agent, so the group cannot form. The condition MembersInjected says why.",
                        SETTLE_SECONDS));
    }

    private static OptionalLong probeSeconds(PodFact pod) {
        return pod.command().wrapped().orElseThrow().probeSeconds();
    }

    private static Optional<PodFact> first(List<PodFact> pods, Predicate<PodFact> matches) {
        return pods.stream().filter(matches).findFirst();
    }

    private static Optional<StartObstacle> of(Action action, String why, long seconds) {
        return Optional.of(new StartObstacle(action, why, seconds));
    }
}
