package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankOrder;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.Restarts;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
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
     * Fusebox restarts no commands of this kind of workload, so they step aside. Otherwise they would wait for an epoch
     * that leaves them out.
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
     * The workload allows no retry, so the commands get their ranks, and step aside. Otherwise they would hold a lease,
     * so that a fault of an agent could end them for good. A pod that the controller has replaced follows in the same
     * way, beside the commands that still run.
     */
    NO_RETRY {
        @Override
        public Optional<Obstacle> match(Start start) {
            Observation seen = start.seen;
            Predicate<PodFact> hasAddress =
                    pod -> pod.injected() && !pod.address().isEmpty();
            boolean matches = seen.commands().restarts() == Restarts.NONE
                    && start.hasEnough(hasAddress)
                    && start.wrapped.stream().allMatch(seen.commands()::waits);
            if (!matches) {
                return Optional.empty();
            }
            return Optional.of(new Obstacle(
                    this,
                    RunAdvice.Action.STEP_ASIDE,
                    "The workload allows no retry. " + RunRules.HOW_TO_GET_RESTARTS,
                    0,
                    false,
                    Optional.of(start.ranksOf(hasAddress))));
        }
    },
    /**
     * Members have stepped aside for lack of the operator or their peers, so the others follow if they can. But once
     * the whole job has run like that, a waiting command shows that the job has failed. It then first waits for the
     * other commands to fail too, so that all start together with their protection. Otherwise each new pod would follow
     * the last old one, and the job would stay unprotected for ever.
     */
    MEMBER_RUNS_UNPROTECTED {
        @Override
        public Optional<Obstacle> match(Start start) {
            List<PodFact> aside = start.seen.livePods().stream()
                    .filter(pod -> pod.command().aside())
                    .toList();
            if (aside.isEmpty() || !aside.stream().allMatch(pod -> pod.command().asideUntilRestart())) {
                return Optional.empty();
            }
            RunAdvice.Action action = start.asideIfPossible();
            boolean othersWillFail = !start.ranUnprotected.isEmpty()
                    && start.workload().filter(RunRules::failsAlone).isEmpty();
            long seconds = action == RunAdvice.Action.WAIT ? SETTLE_SECONDS : 0;
            return Optional.of(new Obstacle(
                    this,
                    action,
                    "Other commands of this job run unprotected, because a pod has lacked the operator or its peers. The job's next failure restores the protection, unless its pods fail one by one.",
                    othersWillFail ? PEERS_FAIL_SECONDS : seconds,
                    true));
        }
    },
    /**
     * One member's command has stepped aside, so the others follow if they can. Otherwise its program would wait for
     * theirs, while they wait for it to join an epoch.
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
     * The group lacks members, and the workload has finished or failed, so the commands exit. Otherwise they would hold
     * their nodes, waiting for pods that the controller no longer creates.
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
     * A member has ended for good, so the commands step aside, or exit if they need their ranks. Otherwise they would
     * wait for a successor that the controller does not create.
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
     * The group lacks members, and the workload can no longer form one, so the commands step aside. Otherwise they
     * would wait for a size that the workload will not have again. See {@link RunRules#noGroup}.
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
     * The controller holds pods back until this pod's program is ready, so the command steps aside if it can. Otherwise
     * the command would wait for its peers, and they for the command. The probe first gets the time to pass, because
     * one that needs no program holds up no pod.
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
     * The group is too small because a pod has no agent, so the commands step aside if they can. Otherwise they would
     * wait for a member that cannot join. The pods of a StatefulSet do not count, because its rolling update brings
     * their agents.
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
    },
    /**
     * A pod has never reached the operator, and starts by itself, so the others follow if they can. Otherwise its
     * program would wait for theirs. If that pod does not answer them either, its program is of no use, so Fusebox
     * first gets the time to replace it.
     */
    MEMBER_WITHOUT_OPERATOR {
        @Override
        public Optional<Obstacle> match(Start start) {
            Observation seen = start.seen;
            Predicate<PodFact> unheard = pod -> pod.command().running()
                    && seen.barrier().fence().mayStartAlone(pod)
                    && !seen.nodes().lease(pod.node()).isStale();
            return start.wrapped.stream()
                    .filter(unheard)
                    .findFirst()
                    .filter(pod -> start.isGathering()
                            && seen.commands().allStartAlone()
                            && !start.hasEnough(unheard.negate())
                            && start.wrapped.stream().anyMatch(seen.commands()::waits))
                    .map(pod -> new Obstacle(
                            this,
                            start.asideIfPossible(),
                            "The pod " + pod.name()
                                    + " does not reach the operator, so the job runs unprotected. Check that pod's network.",
                            waitSeconds(pod, start),
                            true));
        }

        /** The others start no sooner than that pod, or their programs might give up on it. */
        private static long waitSeconds(PodFact pod, Start start) {
            boolean replaceable =
                    start.silences.isSilent(pod) && !pod.excluded() && WorkloadLimits.survivesEvictions(pod, 1);
            return Math.max(
                    replaceable ? REPLACEMENT_SECONDS : ALONE_SECONDS,
                    pod.command().gracePeriodSeconds() + BuiltInProfile.LONGEST_TIMEOUT_SECONDS);
        }
    },
    /**
     * The agents reach the operator but not each other, so the commands step aside, with their ranks if they need them.
     * Otherwise a NetworkPolicy that closes only the agents' port would keep a healthy job down. In a pair, one broken
     * pod looks the same, so where pods may be replaced, both are replaced first.
     */
    AGENTS_CUT_APART {
        @Override
        public Optional<Obstacle> match(Start start) {
            Observation seen = start.seen;
            Commands commands = seen.commands();
            List<PodFact> pods = seen.livePods();
            // An epoch of fewer pods numbers them anew, and could give a pod the rank of one that has stepped aside.
            boolean isWholeJob = start.workload()
                    .filter(rules -> rules.size() == pods.size() && seen.pods().minMembers() == pods.size())
                    .isPresent();
            boolean matches = isWholeJob
                    && (seen.isGathering() || seen.epoch().phase() == GroupPhase.FORMING)
                    && seen.spec().remediation().pauseRequests().isEmpty()
                    && !seen.repairs().underWay()
                    && pods.stream()
                            .allMatch(pod ->
                                    commands.waits(pod) && seen.agents().isHeard(pod) && reachesNoPeer(pod, start))
                    && start.wrapped.stream().allMatch(pod -> canFollow(pod, commands))
                    && !(seen.mayReplacePods()
                            && pods.size() == 2
                            && pods.stream().anyMatch(commands::hasRun));
            if (!matches) {
                return Optional.empty();
            }
            return Optional.of(new Obstacle(
                    this,
                    RunAdvice.Action.STEP_ASIDE,
                    "The agents reach the operator but not each other, so the job runs unprotected. Allow the agents' port between its pods.",
                    CUT_APART_SECONDS,
                    true,
                    Optional.of(start.ranksOf(_ -> true)).filter(_ -> start.needRanks())));
        }

        /**
         * A new leader takes an unheard pod for one without a lease only if it names a built-in profile. A supervisor of
         * 0.6.0 takes no ranks with the order.
         */
        private static boolean canFollow(PodFact pod, Commands commands) {
            WrappedCommand command = pod.command().wrapped().orElseThrow();
            return command.startsAlone()
                    || (command.hasBuiltInProfile()
                            && commands.reports(pod)
                                    .allMatch(report -> report.getOptions().getNeedsRank()));
        }

        /** Only a group that may replace pods has them probed. */
        private static boolean reachesNoPeer(PodFact pod, Start start) {
            return start.seen.mayReplacePods()
                    ? start.silences.isSilent(pod)
                    : start.seen.agents().verdicts().accused().contains(pod.uid());
        }
    };

    /** This outlasts a hiccup of the network, and ends before {@link LostPodRule} replaces a silent pod. */
    private static final long CUT_APART_SECONDS = 20;

    /**
     * A command whose pod does not reach the operator steps aside after this time at the earliest. It also waits for its
     * grace period and the longest timeout of a built-in profile.
     */
    private static final long ALONE_SECONDS = 120;

    /** {@link LostPodRule} has evicted a pod within this time if it never answers its peers. */
    private static final long REPLACEMENT_SECONDS = 330;

    /** A rank fails within this time after it has lost a peer: NCCL's default timeout, and a minute to end. */
    private static final long PEERS_FAIL_SECONDS = 660;

    /** Controllers create and delete the pods of a workload within this time, so an obstacle that lasts it is real. */
    private static final long SETTLE_SECONDS = 10;

    /**
     * The input of these rules: a group in which no command of an earlier epoch can still run.
     *
     * @param wrapped the live pods with a wrapped command; not empty
     * @param ranUnprotected see {@link ObstacleWatch#ranUnprotected}
     * @param silences which pods do not answer their peers; none if pods may not be replaced
     */
    record Start(Observation seen, List<PodFact> wrapped, Set<String> ranUnprotected, Silences silences) {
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

        /** Returns the ranks that an epoch of these live pods would give them. */
        Roster ranksOf(Predicate<PodFact> members) {
            Roster.Builder ranks = Roster.newBuilder()
                    .setGroupEpoch(GroupEpoch.newBuilder()
                            .setGroup(seen.spec().key())
                            .setEpoch(seen.epoch().number()
                                    + (seen.epoch().phase().hasEpoch() ? 0 : 1)));
            seen.livePods().stream()
                    .filter(members)
                    .forEach(pod -> ranks.addMembers(RankOrder.member(pod, seen.spec(), 1)));
            return ranks.build();
        }

        /** Returns whether a supervisor has said so. A command without a report gets no order to step aside. */
        boolean needRanks() {
            return wrapped.stream()
                    .flatMap(pod -> pod.command().wrapped().stream())
                    .anyMatch(WrappedCommand::needsRank);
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
