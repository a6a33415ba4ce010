package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RunRules;
import dev.fusebox.operator.roster.WorkloadState;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * Finds out when a job's pods can never start together, so that their commands do not wait for ever. The label
 * {@code fusebox.dev/run} wraps each pod's command, and makes it wait until the operator begins an epoch: a common
 * start of enough pods (members) of the group. Each constant is one rule (row) of the {@link RecoveryTable}. The first
 * that matches wins, and the commands then get its order instead of any other order of the table.
 *
 * <p>Commands <em>step aside</em> if they can: they run as they would without Fusebox. Commands that get their ranks
 * (their numbers within the job) from Fusebox cannot, because each would take itself for rank 0. Where a rule lets
 * commands step aside if they can, such commands keep waiting, unless the rule says that they exit.
 */
enum ObstacleRule implements Rule<ObstacleRule.Start, Obstacle> {
    /**
     * When Fusebox restarts no commands of this kind of workload, they step aside at once. Otherwise they would wait
     * for an epoch that leaves them out.
     */
    WATCHED_ONLY {
        @Override
        public Optional<Obstacle> match(Start start) {
            return start.workload()
                    .filter(RunRules::watchedOnly)
                    .map(rules -> new Obstacle(
                            this,
                            RunAdvice.Action.STEP_ASIDE,
                            "Fusebox only watches this kind of workload. Remove the label fusebox.dev/run.",
                            0));
        }
    },

    /**
     * When the command of one member has stepped aside, the others follow at once if they can. Otherwise its program
     * would wait for theirs, while they wait for it to join an epoch.
     */
    MEMBER_STEPPED_ASIDE {
        @Override
        public Optional<Obstacle> match(Start start) {
            RunAdvice.Action action = start.asideIfPossible();
            return start.seen.livePods().stream()
                    .filter(pod -> pod.command().aside())
                    .findFirst()
                    .map(pod -> new Obstacle(
                            this,
                            action,
                            "The command of " + pod.name()
                                    + " runs without a group. To get one, delete all such pods at once.",
                            action == RunAdvice.Action.WAIT ? SETTLE_SECONDS : 0));
        }
    },

    /**
     * When the group lacks members, and the workload has finished or failed, the commands exit. Otherwise they would
     * hold their nodes, waiting for pods that the controller no longer creates.
     */
    WORKLOAD_IS_OVER {
        @Override
        public Optional<Obstacle> match(Start start) {
            return start.workloadWithTooFewPods()
                    .filter(rules -> rules.state() == WorkloadState.FINISHED || rules.state() == WorkloadState.FAILED)
                    .map(rules -> settled(
                            RunAdvice.Action.EXIT, "The workload is over, and its controller replaces no pod."));
        }
    },

    /**
     * When the group lacks a member that has ended for good, the commands step aside, or exit if they need their ranks.
     * Otherwise they would wait for a successor that the controller does not create.
     */
    MEMBER_NOT_REPLACED {
        @Override
        public Optional<Obstacle> match(Start start) {
            GroupPods pods = start.seen.pods();
            return start.workloadWithTooFewPods()
                    .filter(rules -> {
                        long succeeded = pods.all().stream()
                                .filter(PodFact::hasSucceeded)
                                .count();
                        // A pod that has succeeded gets no successor, so only the rest of the workload can join.
                        return rules.state() == WorkloadState.SHRUNK
                                || (succeeded > 0 && rules.size() - succeeded < pods.minMembers());
                    })
                    .map(rules -> settled(
                            start.needRanks() ? RunAdvice.Action.EXIT : RunAdvice.Action.STEP_ASIDE,
                            "A member has ended, and its controller does not replace it."));
        }
    },

    /**
     * When the group lacks members, and Fusebox no longer forms a group for this workload (see
     * {@link RunRules#noGroup}), the commands step aside. Otherwise they would wait for a size that the workload will
     * not have again.
     */
    WORKLOAD_HAS_NO_GROUP {
        @Override
        public Optional<Obstacle> match(Start start) {
            return start.workloadWithTooFewPods()
                    .flatMap(RunRules::noGroup)
                    .filter(none -> none.stepsAside(start.seen.nowNanos()))
                    .map(none -> settled(RunAdvice.Action.STEP_ASIDE, none.why()));
        }
    },

    /**
     * When the controller creates further pods only after this one is ready, and its readiness probe needs the program,
     * the command steps aside if it can. Otherwise the command would wait for its peers, and they for the command. The
     * probe first gets the time to pass, because one that needs no program holds up no pod.
     */
    PEERS_WAIT_FOR_READINESS {
        @Override
        public Optional<Obstacle> match(Start start) {
            Observation seen = start.seen;
            // When enough pods with an agent are running, the controller holds none back that the group needs. Once the
            // group has had an epoch, it is enough that those pods exist.
            boolean hasRun = seen.epoch().number() > 0;
            if (!start.isGathering() || start.hasEnough(pod -> pod.injected() && (pod.running() || hasRun))) {
                return Optional.empty();
            }
            return start.wrapped.stream()
                    .filter(pod -> pod.command().rules().holdsUpPeers()
                            && pod.running()
                            && probeSeconds(pod).isPresent())
                    .findFirst()
                    .map(pod -> new Obstacle(
                            this,
                            start.asideIfPossible(),
                            "The " + pod.owner().kind() + " holds other pods back until " + pod.name()
                                    + " is ready, which needs its program. To get a group, let all pods start at once.",
                            SETTLE_SECONDS + probeSeconds(pod).orElseThrow()));
        }

        private static OptionalLong probeSeconds(PodFact pod) {
            return pod.command().wrapped().orElseThrow().probeSeconds();
        }
    },

    /**
     * When the group is too small because a pod has no Fusebox agent container, the commands step aside if they can.
     * Otherwise they would wait for a member that cannot join. The pods of a StatefulSet do not count, because its
     * rolling update brings their agents.
     */
    MEMBER_WITHOUT_AGENT {
        @Override
        public Optional<Obstacle> match(Start start) {
            return start.seen.livePods().stream()
                    .filter(pod -> !pod.injected() && !pod.owner().kind().equals("StatefulSet"))
                    .findFirst()
                    .filter(pod -> start.isGathering() && !start.hasEnough(PodFact::injected))
                    .map(
                            pod -> settled(
                                    start.asideIfPossible(),
                                    "The pod " + pod.name()
                                            + " has no agent, so the group cannot form. The condition MembersInjected says why."));
        }
    };

    /** Controllers create and delete the pods of a workload within this time, so an obstacle that lasts it is real. */
    private static final long SETTLE_SECONDS = 10;

    /**
     * The input of these rules: a group in which no command of an earlier epoch can still run.
     *
     * @param wrapped the live pods with a wrapped command; not empty
     */
    record Start(Observation seen, List<PodFact> wrapped) {
        /** Returns what the workload's spec says; empty until the operator has read it. */
        Optional<RunRules> workload() {
            return wrapped.stream()
                    .map(pod -> pod.command().rules())
                    .filter(rules -> rules.size() > 0)
                    .findFirst();
        }

        /** Returns whether the group waits for the members of its next epoch, and its workload has been read. */
        boolean isGathering() {
            return seen.isGathering() && workload().isPresent();
        }

        Optional<RunRules> workloadWithTooFewPods() {
            return workload().filter(rules -> seen.isGathering() && !hasEnough(pod -> true));
        }

        boolean hasEnough(Predicate<PodFact> counts) {
            return seen.livePods().stream().filter(counts).count()
                    >= seen.pods().minMembers();
        }

        boolean needRanks() {
            return wrapped.stream()
                    .flatMap(pod -> pod.command().wrapped().stream())
                    .anyMatch(WrappedCommand::needsRanks);
        }

        /** Lets the commands step aside. While they need ranks, or the workload has not been read, they wait. */
        RunAdvice.Action asideIfPossible() {
            return needRanks() || workload().isEmpty() ? RunAdvice.Action.WAIT : RunAdvice.Action.STEP_ASIDE;
        }
    }

    /** Returns an obstacle that takes effect once it has lasted for {@link #SETTLE_SECONDS}. */
    Obstacle settled(RunAdvice.Action action, String why) {
        return new Obstacle(this, action, why, SETTLE_SECONDS);
    }
}
