package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides when Fusebox gives up on a job that has run before, and whose commands now wait for an epoch that does not
 * begin. The job is then handed over. Each constant is one rule (row) of the {@link RecoveryTable}, with its own limit
 * on the {@link WaitClock}. When a hand-over has not helped, the next one waits twice as long, up to 45 minutes, so
 * that a lasting cause does not use up the workload's retries. A job that has worked waits for room for as long as
 * those retries would have lasted without Fusebox.
 */
enum WaitRule implements Rule<WaitRule.Wait, HandOver> {
    /**
     * A Job's back-off delays a missing pod by over a minute, and the controller has restarts to spare, so the job is
     * handed over. Otherwise each eviction would cost twice as much as the last, while new Jobs begin without a
     * back-off.
     */
    CONTROLLER_DELAYS {
        @Override
        public Optional<HandOver> match(Wait wait) {
            List<PodFact> pods = wait.seen.livePods();
            return pods.stream()
                    .filter(wait.seen.commands()::hasRun)
                    .map(pod -> pod.command().rules())
                    .filter(rules -> wait.seconds > 0 && wait.handOvers == 0 && pods.size() < rules.size())
                    .map(RunRules::newPod)
                    .filter(next ->
                            next.hasSpareRestart() && next.delaySeconds() - wait.seconds > LONGEST_DELAY_SECONDS)
                    .findFirst()
                    .map(next -> new HandOver(
                            this,
                            HandOver.Manner.WAITERS_EXIT,
                            "The Job's back-off delays the new pod by " + next.delaySeconds()
                                    + " s, and new pods for all come sooner."));
        }
    },

    /**
     * A pod of the last run is still there, and new pods for all may help, so the job is handed over early. That pod
     * may hold the room that a missing pod needs, or be unable to reach the new pods. The wait is two minutes, in two
     * cases. In the first, the controller would recreate all pods, and this would not be its last restart, which the
     * job needs for its next fault. In the second, one pod has been replaced twice and still does not answer, and the
     * workload has a retry left for each pod. When a pod finds no room near its peers, the wait is shorter.
     */
    NEW_PODS_MAY_HELP {
        @Override
        public Optional<HandOver> match(Wait wait) {
            List<PodFact> pods = wait.seen.livePods();
            boolean controllerHasSpareRestart =
                    WorkloadLimits.holdsForAll(pods, rules -> rules.newPod().hasSpareRestart());
            // The round counts the replacements of one pod in a row, including the one that is due now.
            boolean twoNewPodsWereNotReached = wait.lost.stream()
                    .map(Replacement::removal)
                    .anyMatch(lost ->
                            lost.ground() == Ground.NO_ANSWER && lost.id().round() > 2);
            boolean hasRetryForEachPod =
                    WorkloadLimits.holdsForAll(pods, rules -> rules.newPod().evictionsLeft() >= pods.size());
            boolean mustMoveTogether =
                    wait.seen.podsWithoutRoom().anyMatch(pod -> pod.scheduling().followsPeers());
            return after(mustMoveTogether ? TOGETHER_SECONDS : EARLY_SECONDS, wait)
                    .filter(due -> pods.stream().anyMatch(wait.seen.commands()::hasRun)
                            && (controllerHasSpareRestart || (twoNewPodsWereNotReached && hasRetryForEachPod)));
        }
    },

    /**
     * The job has waited at least ten minutes, and a member is unreachable or its command survives SIGKILL, so it is
     * handed over. Otherwise it would hold its nodes longer than without Fusebox, where the program would have timed
     * out.
     */
    BLOCKED_BY_MEMBER {
        @Override
        public Optional<HandOver> match(Wait wait) {
            return after(PROGRAM_TIMEOUT_SECONDS, wait)
                    .filter(due -> wait.blocker().isPresent());
        }
    },

    /**
     * The job has waited at least 45 minutes, as for a pod that fits no node, so it is handed over. Otherwise the other
     * pods would hold their nodes for ever.
     */
    LONG_WAIT {
        @Override
        public Optional<HandOver> match(Wait wait) {
            return after(LONGEST_SECONDS, wait);
        }
    };

    /** New pods for all take about this much longer than one new pod. */
    private static final long LONGEST_DELAY_SECONDS = 60;

    /** When this many hand-overs in a row have brought no run, the next ends the workload once its time is used up. */
    private static final int TRIES = 3;

    /** A single new pod normally joins within this time, so it gets its chance first. */
    private static final long EARLY_SECONDS = 120;

    /** A pod that must be near its peers is created and scheduled within this time, if there is room. */
    private static final long TOGETHER_SECONDS = 25;

    /** NCCL's default timeout, after which the job would have failed without Fusebox. */
    private static final long PROGRAM_TIMEOUT_SECONDS = 600;

    /** No wait is longer. It leaves time for an autoscaler to add a node. */
    private static final long LONGEST_SECONDS = 2_700;

    /**
     * The commands' wait for an epoch.
     *
     * @param handOvers the number of hand-overs since the commands last ran
     * @param lost the orders to replace lost pods, which are those that will not come back by themselves
     * @param stepsAsideSoon whether the commands will follow a pod that starts by itself. A hand-over would only make
     *     that pod's successor wait again
     */
    record Wait(
            Observation seen,
            long seconds,
            int handOvers,
            List<Replacement> lost,
            boolean hasWorked,
            boolean stepsAsideSoon) {
        /**
         * Returns whether a job that has worked waits for a node, which no hand-over can bring. The exception is the
         * first hand-over of pods that must be near each other, because they may all fit somewhere else.
         */
        boolean mustWaitForRoom() {
            return hasWorked
                    && seen.podsWithoutRoom().anyMatch(pod -> !pod.scheduling().followsPeers() || handOvers > 0);
        }

        /** Returns whether the program would have spent all retries of its workload on timeouts by now. */
        boolean hasOutlastedRetries() {
            List<PodFact> waiting =
                    seen.livePods().stream().filter(seen.commands()::waits).toList();
            return seconds >= LONGEST_SECONDS
                    && !WorkloadLimits.survivesExits(waiting, seconds / PROGRAM_TIMEOUT_SECONDS);
        }

        /** Returns what would have made the program time out without Fusebox, as a clause for the message. */
        Optional<String> blocker() {
            return seen.livePods().stream()
                    .filter(pod -> seen.nodes().state(pod.node()) == NodeState.READY
                            && seen.agents().isOutOfReach(pod))
                    .map(pod -> pod.name() + " is unreachable on a live node")
                    .findFirst()
                    .or(() -> seen.barrier().unkillable().stream()
                            .map(pod -> "the command of " + pod + " cannot be killed")
                            .findFirst())
                    .or(() -> Optional.of("the members do not reach each other")
                            .filter(why -> seen.epoch().fuse() == Fuse.FORMING));
        }
    }

    private static double lengthOfWait(long firstSeconds, int handOvers) {
        return Math.min(LONGEST_SECONDS, Math.scalb((double) firstSeconds, handOvers));
    }

    Optional<HandOver> after(long firstSeconds, Wait wait) {
        if (wait.seconds < lengthOfWait(firstSeconds, wait.handOvers)
                || (wait.mustWaitForRoom() && !wait.hasOutlastedRetries())
                || (wait.seconds < LONGEST_SECONDS && wait.stepsAsideSoon)) {
            return Optional.empty();
        }
        String why = "No epoch could begin for " + Spans.text(wait.seconds)
                + wait.blocker().map(clause -> ", because " + clause).orElse("") + ".";
        double allWaits = IntStream.rangeClosed(0, wait.handOvers)
                .mapToDouble(handOvers -> lengthOfWait(firstSeconds, handOvers))
                .sum();
        boolean isLast = wait.handOvers >= TRIES
                && !wait.mustWaitForRoom()
                && allWaits >= wait.seen.spec().remediation().maxSecondsWithoutProgress()
                && WorkloadLimits.canBeGivenUp(wait.seen.livePods());
        return Optional.of(new HandOver(this, isLast ? HandOver.Manner.FINAL : HandOver.Manner.WAITERS_EXIT, why));
    }
}
