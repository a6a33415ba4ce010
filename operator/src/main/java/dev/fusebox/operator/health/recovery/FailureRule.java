package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the remedy when a job's program fails, as by a crash or a hang. Each constant is one rule (row) of the
 * {@link RecoveryTable}, and the first that matches wins. A row is skipped if its remedy is
 * {@linkplain JobFailure#barred barred}, or if an eviction would make the whole workload fail.
 *
 * <p>There are four remedies. The supervisor in each pod, {@code fusebox-run}, restarts the command in its container. A
 * pod is <em>replaced</em> by an eviction. A pod <em>moves</em>, for which its node is tainted first. Or Fusebox gives
 * up, and the job is <em>handed over</em>: the commands exit, and the workload's controller acts as it would without
 * Fusebox.
 *
 * <p>A step is a training step that the program reports. A run has <em>got further</em> if it passed the highest step
 * so far or, without steps, does not look like a repetition of the last failure.
 */
enum FailureRule implements Rule<JobFailure, Remedy> {
    /**
     * When the command that failed first has an exit code that the workload declares fatal, as in a
     * {@code podFailurePolicy}, the job is handed over. Otherwise Fusebox would retry what the user has forbidden to
     * retry.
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
     * When one pod has caused the failure, and the kubelet reports one of its devices as unhealthy, the pod moves to
     * another node. Otherwise the job would fail twice more, after a restart and in a new pod, on a GPU that is known
     * to be broken.
     */
    UNHEALTHY_DEVICE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(failure, Ground.UNHEALTHY_DEVICE, its -> its.pod()
                    .containers()
                    .unhealthyDevice());
        }
    },

    /**
     * When one pod has caused the failure, and its node has a condition that the spec lists in {@code nodeConditions},
     * the pod moves to another node. Otherwise the job would keep failing on a node that a health checker has found
     * faulty.
     */
    NODE_CONDITION {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(failure, Ground.NODE_CONDITION, JobFailure.Suspect::nodeHasCondition);
        }
    },

    /**
     * When a pod fails on the node on which an earlier pod failed, and no other node has had the error, the pod moves
     * to another node. Otherwise the scheduler would put each new pod back on the broken node.
     */
    SECOND_POD_FAILS_ON_NODE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return move(failure, Ground.REPEATED_FAILURE, its -> failure.recurrence()
                    .pointsToNode());
        }
    },

    /**
     * When one pod has caused the failure on a node that takes no new pods, and another node does, the pod is replaced.
     * Otherwise the job would stay on a node that an administrator or a tool has closed, perhaps for this fault. A pod
     * with a volume of its own stays, because its replacement might fit no other node.
     */
    CLOSED_NODE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return newPod(
                    failure,
                    Ground.CLOSED_NODE,
                    its -> its.nodeIsClosed() && WorkloadLimits.placement(its.pod()) == Placement.FREE);
        }
    },

    /**
     * When a pod causes a second failure on its node, it is replaced, unless a new pod has been tried already.
     * Otherwise a fault in the pod itself, such as a full volume or a leftover lock, would survive each restart of its
     * command. A pod on a node that takes no new pods is left to {@link #CLOSED_NODE}, which checks that its
     * replacement can run elsewhere.
     */
    SECOND_FAILURE_IN_POD {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return newPod(
                    failure,
                    Ground.RESTART_FAILED,
                    its -> !its.nodeIsClosed() && failure.recurrence().pointsToPod());
        }
    },

    /**
     * When a program never gets going although a hand-over has restarted its containers, its commands go on as without
     * Fusebox. Otherwise a launcher that fails until its workers listen would never succeed, because Fusebox restarts
     * the workers with it.
     *
     * <p>The row matches when one of the next three rows would hand the job over again, and the program has never made
     * a step or run for ten minutes. It does not match when the user has set a limit on restarts, or when a command can
     * get its rank (its number in the job) only from Fusebox, and so cannot run without it.
     */
    NEVER_STARTS_TOGETHER {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            Attempts attempts = failure.attempts();
            boolean matches = failure.userLimit() == 0
                    && Stream.of(NO_PROGRESS, SAME_ERROR, SHORT_RUNS)
                            .anyMatch(row -> row.match(failure).isPresent())
                    && attempts.before(failure.attempt()).timesTried(Rung.HAND_OVER) > 0
                    && attempts.highestStep().isEmpty()
                    && attempts.runs().allMatch(entry -> entry.attempt().run().seconds() < SHORT_RUN_SECONDS)
                    && failure.pods().stream().anyMatch(pod -> pod.containers().restarts() > 0)
                    && failure.pods().stream()
                            .flatMap(pod -> pod.command().wrapped().stream())
                            .noneMatch(WrappedCommand::needsRanks);
            return handOverIf(
                    matches,
                    HandOver.Manner.ALL_RUN_ON,
                    "The program has never got going with all its commands started together, also in new containers.");
        }
    },

    /**
     * When the program has failed five times in a row without getting further, the job is handed over. Otherwise a job
     * with a bug would hold its nodes for ever. The user's {@code --restarts} or {@code --give-up-after} replaces the
     * five. Without such a limit, a pod that has just moved gets one try on its new node.
     */
    NO_PROGRESS {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            boolean byUser = failure.userLimit() > 0;
            int limit = byUser ? failure.userLimit() : FAILURE_LIMIT;
            return handOverIf(
                    failure.attempts().streak() >= limit && (byUser || !failure.hasJustMoved()),
                    HandOver.Manner.CAUSE_MAY_EXIT_ALONE,
                    limit == 1
                            ? "The program has failed, and its options allow no restart."
                            : "The program has failed " + limit + " times in a row without getting further.");
        }
    },

    /**
     * When the program has had the same error five times within six hours, and its steps show no progress in between,
     * the job is handed over. Otherwise a program without steps would restart for ever if its runs differ in length,
     * because such runs count as having got further. A restart that the program asks for is no error. A higher
     * limit of the user's replaces the five.
     */
    SAME_ERROR {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            int count = failure.attempts().withSameError().size();
            return giveUpIf(
                    count >= Math.max(FAILURE_LIMIT, failure.userLimit()),
                    failure,
                    "The program has failed " + count
                            + " times with the same error, and reports no step that shows progress.");
        }
    },

    /**
     * When commands have failed ten times without a run of ten minutes or a higher step in between, the job is handed
     * over. Otherwise a program without steps would restart for ever if its error reads differently each time, as with
     * the name of a temporary file. A higher limit of the user's replaces the ten.
     */
    SHORT_RUNS {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            long count = failure.attempts().sinceStepsRose().stream()
                    .map(Attempts.Entry::attempt)
                    .takeWhile(attempt -> attempt.run().seconds() < SHORT_RUN_SECONDS)
                    .filter(attempt -> attempt.failure().isReportedByCommand())
                    .count();
            return giveUpIf(
                    count >= Math.max(SHORT_RUN_LIMIT, failure.userLimit()),
                    failure,
                    "The program has failed " + count + " times without ten minutes of work in between.");
        }
    },

    /**
     * When the first restart in a container fails before any step, sooner than the first run and with another error,
     * and the controller would recreate all pods, the job is handed over. Otherwise a script that cannot run twice in
     * one container, such as one that creates a folder, would use up all its restarts before it gets new containers.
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
     * When a pod of the job runs without {@code fusebox-run}, and the controller would recreate all pods, the job is
     * handed over. Otherwise the others would restart and wait for a pod that does not start again with them.
     */
    UNWRAPPED_MEMBER {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return failure.pods().stream()
                    .filter(pod -> !pod.command().supervised())
                    .findFirst()
                    .flatMap(pod -> newPodsForAll(
                            failure,
                            "The command of " + pod.name()
                                    + " is not wrapped, so it would not start again with the others."));
        }
    },

    /**
     * After any other failure, all commands start again in their containers. That takes seconds, where new pods would
     * take minutes and spend a retry of the workload.
     */
    ANY_OTHER_FAILURE {
        @Override
        public Optional<Remedy> match(JobFailure failure) {
            return Optional.of(new Remedy.Restart(this));
        }
    };

    /** This many failures leave room for a restart, a new pod and another node before the job is given up. */
    private static final int FAILURE_LIMIT = 5;

    /** Different errors may be different faults, so they get twice as many tries. */
    private static final int SHORT_RUN_LIMIT = 10;

    /** A program that fails within this time may still be setting itself up. */
    private static final long SHORT_RUN_SECONDS = 600;

    /**
     * Moves the pod that has caused the failure, if it meets the condition. The pod stays if its template allows no
     * other node, or if several moves have not helped.
     */
    Optional<Remedy> move(JobFailure failure, Ground ground, Predicate<JobFailure.Suspect> condition) {
        return evictable(failure, condition)
                .filter(pod -> Recurrence.mayMove(failure.attempts(), pod))
                .map(pod -> Replacement.of(
                        this, Rung.ANOTHER_NODE, pod, ground, failure.attempt().epoch(), List.of()));
    }

    Optional<Remedy> newPod(JobFailure failure, Ground ground, Predicate<JobFailure.Suspect> condition) {
        return evictable(failure, condition)
                .filter(PodFact::live)
                .map(pod -> Replacement.of(
                        this, Rung.NEW_POD, pod, ground, failure.attempt().epoch(), List.of()));
    }

    private static Optional<PodFact> evictable(JobFailure failure, Predicate<JobFailure.Suspect> condition) {
        return failure.suspect()
                .filter(condition)
                .map(JobFailure.Suspect::pod)
                .filter(pod -> WorkloadLimits.survivesEvictions(pod, 1));
    }

    /**
     * Hands the job over, unless the program has asked for the restart, or a pod has just moved and has yet to try its
     * new node.
     */
    Optional<Remedy> giveUpIf(boolean matches, JobFailure failure, String why) {
        return handOverIf(
                matches && !failure.requested() && !failure.hasJustMoved(), HandOver.Manner.CAUSE_MAY_EXIT_ALONE, why);
    }

    Optional<Remedy> newPodsForAll(JobFailure failure, String why) {
        return handOverIf(
                WorkloadLimits.holdsForAll(failure.pods(), RunRules::recreatesAllPods), HandOver.Manner.ALL_EXIT, why);
    }

    Optional<Remedy> handOverIf(boolean matches, HandOver.Manner manner, String why) {
        return matches ? Optional.of(new HandOver(this, manner, why)) : Optional.empty();
    }
}
