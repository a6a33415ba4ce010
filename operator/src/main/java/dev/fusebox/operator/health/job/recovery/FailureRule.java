package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;

/**
 * Chooses between a restart and a hand-over when a job's program fails, as by a crash or a hang. Each constant is one
 * rule (row) of the {@link RecoveryTable}, and the first that matches wins. The {@link MoveRule rows that evict a pod}
 * are asked after the first two rows and before the others. A row is skipped if its remedy is {@linkplain JobFailure#barred
 * barred}.
 *
 * <p>A step is a training step that the program reports. A run has <em>got further</em> if it passed the highest step
 * so far or, without steps, does not look like a repetition of the last failure.
 */
enum FailureRule implements Rule<JobFailure, Remedy> {
    /**
     * The command that failed first has an exit code that the workload declares fatal, so the job is handed over.
     * Otherwise Fusebox would retry what the user has forbidden to retry.
     */
    FATAL_EXIT_CODE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.culprit()
                    .filter(its -> its.pod().command().rules().fatalCodes().contains(its.exitCode()))
                    .map(its -> new HandOver(
                            this,
                            HandOver.Manner.CAUSE_EXITS_FIRST,
                            "The workload allows no retry after exit code " + its.exitCode() + " of "
                                    + its.pod().name() + "."));
        }
    },

    /**
     * The program has failed, and neither its workload nor its options allow a retry, so the job is handed over.
     * Otherwise a program that does not resume would start anew, and could delete its checkpoints. Most such jobs never
     * get here, because of {@link ObstacleRule#NO_RETRY}.
     */
    RETRY_FORBIDDEN {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return handOverIf(
                    failure.isOfProgram()
                            && failure.userLimit() <= 1
                            && failure.pods().stream()
                                    .anyMatch(pod -> pod.command().rules().forbidsRetry()),
                    HandOver.Manner.ALL_EXIT,
                    "The program has failed, and its workload allows no retry.");
        }
    },
    /**
     * A pod has an agent that is too old, so the job is handed over at the end of a run. That is an agent older than
     * 0.6.0. Otherwise Fusebox would restart a job for which it can neither replace a pod nor leave a node.
     */
    OLD_AGENTS {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return handOverIf(
                    failure.oldAgents(),
                    HandOver.Manner.ALL_EXIT,
                    "A pod has an agent older than 0.6.0, so Fusebox does not restart the job.");
        }
    },

    /**
     * The program has never got going, even in new containers, so its commands go on as without Fusebox. Otherwise a
     * launcher that fails until its workers listen would never succeed, because Fusebox restarts the workers with it.
     *
     * <p>The row matches when {@link #NO_PROGRESS} would hand the job over again, and the program has never made a step
     * or run for ten minutes. It does not match when the user has set a limit on restarts, or when a command can get
     * its rank (its number in the job) only from Fusebox, and so cannot run without it.
     */
    NEVER_STARTS_TOGETHER {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            Attempts attempts = failure.attempts();
            boolean matches = failure.userLimit() == 0
                    && failure.isOfProgram()
                    && NO_PROGRESS.match(failure).isPresent()
                    && Stretch.of(attempts.before(failure.attempt())).timesTried(Rung.HAND_OVER) > 0
                    && attempts.highestStep().isEmpty()
                    && !attempts.hasWorked()
                    && failure.pods().stream().anyMatch(pod -> pod.containers().restarts() > 0)
                    && failure.pods().stream()
                            .flatMap(pod -> pod.command().wrapped().stream())
                            .noneMatch(WrappedCommand::mayNeedRank);
            return handOverIf(
                    matches,
                    HandOver.Manner.ALL_RUN_ON,
                    "The program has never got going with all its commands started together, also in new containers.");
        }
    },

    /**
     * The program's failures have reached the limit of {@code --restarts} or {@code --give-up-after}, so the job is
     * handed over. Otherwise the count would begin anew in each new pod.
     */
    OWN_LIMIT {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            int limit = failure.userLimit();
            return handOverIf(
                    failure.isOfProgram() && limit > 0 && failure.attempts().streak() >= limit,
                    HandOver.Manner.CAUSE_MAY_EXIT_ALONE,
                    limit == 1
                            ? "The program has failed, and its options allow no restart."
                            : "The program has failed " + limit + " times in a row without getting further.");
        }
    },

    /**
     * The job's time without progress is used up, and its controller's restart has not helped, so the commands exit
     * with the fatal code {@link HandOver#GIVEN_UP_CODE 119}. Otherwise a workload with retries for a year would spend
     * them all on one bug. A limit of the user's keeps its own exit codes, and so does a program that may be saving
     * work between its failures.
     */
    GIVEN_UP {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            boolean matches = failure.userLimit() == 0
                    && WorkloadLimits.canBeGivenUp(failure.pods())
                    && NO_PROGRESS.match(failure).isPresent()
                    && failure.patience().wasOver()
                    && !failure.stretch().mayHideProgress();
            return handOverIf(matches, HandOver.Manner.FINAL, failure.patience().why());
        }
    },

    /**
     * The job keeps failing without progress, and Fusebox's {@link Patience patience} is over, so it is handed over.
     * Otherwise a job with a bug would hold its nodes for ever. Killed containers count. Restarts that the program asks
     * for count only if they come after the same time, because it may be working in between. A higher limit of the
     * user's must be reached too, and a pod that has just moved gets one try on its new node.
     */
    NO_PROGRESS {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return handOverIf(
                    isLasting(failure)
                            && failure.patience().isOver()
                            && failure.stretch().failures().size() >= failure.userLimit(),
                    HandOver.Manner.CAUSE_MAY_EXIT_ALONE,
                    failure.patience().why());
        }
    },

    /**
     * The job keeps failing in a pod that Fusebox does not evict, and has retries to spare, so it is handed over.
     * Otherwise it would stay on a broken node, which it would have left without Fusebox. That happens at the second
     * failure if the node is closed, so that the new pod lands on another, and the eviction was refused. It happens at
     * the fifth, in a job that has worked, if Fusebox may evict no pods at all.
     */
    POD_CANNOT_BE_EVICTED {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            RemediationPolicy policy = failure.policy();
            boolean wasRefused = policy.replace()
                    && policy.mode() == RemediationPolicy.Mode.ENFORCE
                    && failure.barred().contains(Rung.ANOTHER_NODE)
                    && MoveRule.failsAgain(failure)
                    && failure.members().stream()
                            .anyMatch(site -> site.isClosed()
                                    && WorkloadLimits.placement(site.pod()) == Placement.FREE
                                    && !site.pod().excluded()
                                    && !site.node().excluded());
            boolean isNeverEvicted = !failure.suspects().isEmpty()
                    && failure.patience().waits()
                    && failure.stretch().evictions() == 0;
            return handOverIf(
                    (wasRefused || isNeverEvicted)
                            && policy.pauseRequests().isEmpty()
                            && failure.userLimit() == 0
                            && failure.stretch().timesTried(Rung.HAND_OVER) < TRIES_IN_NEW_PODS
                            && !failure.stretch().pointsToProgram()
                            && WorkloadLimits.affordsNewPods(
                                    failure.pods(), failure.attempt().suspect().isPresent()),
                    HandOver.Manner.CAUSE_MAY_EXIT_ALONE,
                    "The job keeps failing in a pod that Fusebox may not evict, and a new pod may help.");
        }
    },

    /**
     * The first restart in a container has failed sooner and with another error, so the job is handed over to get new
     * pods. Otherwise a script that cannot run twice in one container, such as one that creates a folder, would use up
     * all its restarts before it gets new containers.
     */
    FIRST_RESTART_FAILS_EARLY {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            Attempt last = failure.attempt();
            boolean failsEarly = last.run().step().isEmpty()
                    && failure.attempts()
                            .before(last)
                            .runs()
                            .limit(1)
                            .map(Attempts.Entry::attempt)
                            .anyMatch(first -> !last.hasSameErrorAs(first)
                                    && last.run().seconds()
                                            < Math.min(first.run().seconds(), Attempts.LONG_RUN_SECONDS));
            return failure.culprit()
                    .filter(its -> its.mayHaveLeftovers() && failsEarly)
                    .flatMap(
                            its -> newPodsForAll(
                                    failure,
                                    "The first restart of " + its.pod().name()
                                            + " has failed sooner and with another error, so its command may need a new container."));
        }
    },

    /**
     * A pod of the failed job runs without {@code fusebox-run}, so the job is handed over to get new pods. Otherwise
     * the others would restart and wait for a pod that does not start again with them.
     */
    UNWRAPPED_MEMBER {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.pods().stream()
                    .filter(pod -> failure.isOfProgram() && !pod.command().supervised())
                    .findFirst()
                    .flatMap(pod -> newPodsForAll(
                            failure,
                            "The command of " + pod.name()
                                    + " is not wrapped, so it would not start again with the others."));
        }
    },

    /**
     * A job that has worked keeps failing, so its commands start again after a pause that grows. Otherwise an outage of
     * storage would use up the workload's retries, although no new pod can end it.
     */
    CAUSE_MAY_PASS {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            boolean matches = isLasting(failure)
                    && failure.patience().waits()
                    && failure.now().isBefore(failure.patience().pauseEnd());
            return matches ? Optional.of(new Remedy.Pause(this)) : Optional.empty();
        }
    },

    /**
     * The job restarts anyway, so a pod with a suspected node leaves it, even if the job was not slower. That costs
     * only a new pod, and a job that has had the link from its start knows no better pace.
     */
    DEGRADED_LINK {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.degraded()
                    .map(pod -> Replacement.of(
                            this,
                            Rung.NEW_POD,
                            pod,
                            Ground.DEGRADED_LINK,
                            failure.attempt().epoch(),
                            List.of()));
        }
    },

    /**
     * The program has failed, and no earlier rule applies, so all commands start again in their containers. That takes
     * seconds, where new pods would take minutes and spend a retry of the workload.
     */
    ANY_OTHER_FAILURE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.isOfProgram() ? Optional.of(new Remedy.Restart(this)) : Optional.empty();
        }
    };

    /** A controller may place the new pod on the same node, so it gets a second try. */
    private static final int TRIES_IN_NEW_PODS = 2;

    /** Returns whether this end of a run is a failure that has reached no new step, and has led to no move. */
    static boolean isLasting(JobFailure failure) {
        Attempt last = failure.attempt();
        return last.isFailure()
                && !(Stretch.hasStep(last) && failure.attempts().before(last).gotFurther(last))
                && !failure.hasLedTo(Rung.ANOTHER_NODE)
                && (!failure.requested() || failure.attempts().streak() >= Stretch.FAILURE_LIMIT);
    }

    Optional<Remedy> newPodsForAll(JobFailure failure, String why) {
        return handOverIf(
                WorkloadLimits.holdsForAll(failure.pods(), RunRules::recreatesAllPods), HandOver.Manner.ALL_EXIT, why);
    }

    Optional<Remedy> handOverIf(boolean matches, HandOver.Manner manner, String why) {
        return matches ? Optional.of(new HandOver(this, manner, why)) : Optional.empty();
    }
}
