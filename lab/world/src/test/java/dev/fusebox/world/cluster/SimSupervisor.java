package dev.fusebox.world.cluster;

import static dev.fusebox.world.cluster.AgentClient.TIMEOUT_SECONDS;

import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.agent.supervisor.SupervisorState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A model of one {@code fusebox-run} process. It follows {@code supervisor.go} in
 * {@code run/internal/supervise}, and {@code run/internal/rendezvous}. No seed lasts as long as {@code --wait}.
 */
final class SimSupervisor {
    private static final double AWAIT_SECONDS = 1;
    private static final double STEADY_SECONDS = 600;
    private static final double PRESTOP_SECONDS = 1;

    /** As in {@code options/label.go}. */
    private static final int LONGEST_TIMEOUT_SECONDS = 60;

    final World world;
    final SimPod pod;
    final SimJob job;
    final SimProcess process;
    final AgentClient client;
    final Caller caller;

    private final Runnable onExit;
    private final Backoff retry;
    private final Backoff pause;
    private final FailureCounts failures;
    private Optional<CommandAlone> alone = Optional.empty();
    private Optional<Execution> execution = Optional.empty();
    private double agentDeadline;

    /** Empty until the agent has named the pod's group. */
    private String group = "";

    private boolean holdsLifeline;
    private boolean hadLeft;
    private boolean ending;
    private long nextEpoch;
    private long lastEpoch;

    /** The epoch that this supervisor has burnt because it joined late. */
    private long burntEpoch;

    /** The agent's answer to a report, and the advice that comes with it. */
    record Answer(SupervisorAnswer renewal, RunAdvice advice) {}

    SimSupervisor(World world, SimPod pod, SimJob job, int number, Runnable onExit) {
        this.world = world;
        this.pod = pod;
        this.job = job;
        this.onExit = onExit;
        process = new SimProcess(world);
        client = new AgentClient(world, pod, process);
        caller = new Caller(pod.name + "-" + number, true);
        retry = new Backoff(world, 0.05, 1);
        pause = new Backoff(world, 1, 30);
        failures = new FailureCounts(job.restarts);
        agentDeadline = world.now() + job.agentWaitSeconds;
        world.log("the supervisor of " + pod + " starts");
        job.referee.setWaiting(pod, true);
        process.after(0, this::awaitGroup);
    }

    private void awaitGroup() {
        Runnable again = () -> process.after(World.nanos(world.random.nextDouble(0.16, 0.24)), this::awaitGroup);
        record Groups(boolean any, boolean leaving) {}
        client.call(api -> new Groups(api.hasGroup(), api.application().leaving()), TIMEOUT_SECONDS, answer -> {
            if (answer.isPresent()) {
                agentDeadline = Double.POSITIVE_INFINITY;
                hadLeft = answer.get().leaving();
                holdLifeline();
                if (answer.get().any()) {
                    group = pod.group.key();
                    meet();
                } else {
                    report(State.WAITING, 0, job.labelled ? () -> followAdvice(again) : again);
                }
            } else if (world.now() > agentDeadline) {
                exit("finds no agent");
            } else {
                again.run();
            }
        });
    }

    private void holdLifeline() {
        if (holdsLifeline) {
            return;
        }
        holdsLifeline = true;
        AgentClient.Route<String> lifeline = (api, send) -> {
            send.accept("held");
            return api.holdLifeline(caller);
        };
        client.hold(lifeline, held -> {});
    }

    private void meet() {
        job.referee.setWaiting(pod, true);
        burntEpoch = 0;
        retry.reset();
        reportAndAwait();
    }

    private void reportAndAwait() {
        double begunAt = world.now();
        Runnable again = () ->
                process.after(world.now() - begunAt < AWAIT_SECONDS / 2 ? retry.nextNanos() : 0, this::reportAndAwait);
        report(
                State.WAITING,
                lastEpoch,
                job.labelled ? () -> followAdvice(() -> awaitEpoch(again)) : () -> awaitEpoch(again));
    }

    private void followAdvice(Runnable goOn) {
        client.call(SimLocalApi::advice, TIMEOUT_SECONDS, answer -> {
            if (answer.filter(advice -> advice.getAction() == RunAdvice.Action.EXIT
                            && (advice.getExitEpoch() == 0 || (lastEpoch > 0 && lastEpoch <= advice.getExitEpoch())))
                    .isPresent()) {
                pod.setExitCode(answer.orElseThrow().getExitCode());
                exit("hands over");
                job.handedOver();
            } else if (answer.filter(advice -> advice.getAction() == RunAdvice.Action.STEP_ASIDE)
                    .isPresent()) {
                client.call(api -> api.stepAside(caller), TIMEOUT_SECONDS, known -> {
                    if (known.orElse(false)) {
                        stepAside();
                    } else {
                        goOn.run();
                    }
                });
            } else {
                goOn.run();
            }
        });
    }

    private void stepAside() {
        world.log("the supervisor of " + pod + " steps aside");
        client.close();
        job.referee.setWaiting(pod, false);
        alone = Optional.of(new CommandAlone(this));
        job.referee.onStartAside(alone.get());
        job.onStartAlone.accept(alone.get());
    }

    private void awaitEpoch(Runnable again) {
        AgentClient.Route<Optional<SimLocalApi.Intact>> await =
                (api, send) -> api.await(nextEpoch, AWAIT_SECONDS, send);
        client.request(
                await,
                AWAIT_SECONDS + TIMEOUT_SECONDS,
                answer -> answer.flatMap(intact -> intact).ifPresentOrElse(intact -> onIntact(intact, again), again));
    }

    private void onIntact(SimLocalApi.Intact intact, Runnable again) {
        if (ending) {
            return;
        }
        long epoch = intact.ranks().epoch();
        if (epoch != burntEpoch && (intact.joinedLate() || hadLeft)) {
            world.log(pod + " has joined epoch " + epoch + " late");
            hadLeft = false;
            nextEpoch = epoch;
            burntEpoch = epoch;
            client.insist(api -> api.burn(epoch, Trigger.JOINED), first -> awaitEpoch(again));
            return;
        }
        SupervisorState running = state(State.RUNNING, epoch);
        client.call(
                api -> new Answer(api.report(caller, running), api.advice()),
                TIMEOUT_SECONDS,
                answer -> answer.filter(first -> first.renewal.intact() || first.renewal.timeoutMilliseconds() == 0)
                        .ifPresentOrElse(first -> start(intact.ranks(), first), again));
    }

    private void start(Ranks ranks, Answer first) {
        if (ending) {
            return;
        }
        if (!failures.settle(
                pod.name, Optional.of(pod.blame).filter(_ -> job.labelled), leavesCountToOperator(first.advice))) {
            exit("gives up");
            return;
        }
        lastEpoch = ranks.epoch();
        execution = Optional.of(new Execution(this, ranks, first, failures.mayRestart()));
        job.referee.setWaiting(pod, false);
    }

    /** Returns whether a failure counts against no limit of this supervisor under that advice. */
    boolean leavesCountToOperator(RunAdvice advice) {
        return job.labelled && !hasLimitOfUser() && advice.getOperatorCounts();
    }

    private boolean hasLimitOfUser() {
        return job.labelled && (job.restarts == 0 || job.statesRestarts);
    }

    /** Watches the epoch until its end, and returns what stops that sooner. */
    Runnable watch(long epoch, Consumer<SimLocalApi.EpochEnd> onEnd) {
        List<AgentClient.Stream<?>> streams = new ArrayList<>();
        Runnable stop = () -> streams.forEach(AgentClient.Stream::close);
        AgentClient.Route<Optional<SimLocalApi.EpochEnd>> events = (api, send) -> api.watch(epoch, send);
        streams.add(client.hold(
                events,
                end -> end.ifPresent(why -> {
                    stop.run();
                    onEnd.accept(why);
                })));
        if (job.settings.saveWithinSeconds() > 0) {
            AgentClient.Route<Boolean> departures = (api, send) -> api.watchDepartures(epoch, send);
            streams.add(client.hold(departures, departed -> {
                if (departed) {
                    client.insist(api -> api.burn(epoch, Trigger.OTHER_DEPARTS), first -> {});
                }
            }));
        }
        return stop;
    }

    /** Goes on after all processes of the command have ended. */
    void onFinished(Execution ended) {
        execution = Optional.empty();
        nextEpoch = switch (ended.machine.cause) {
            case FAILED, LEASE_EXPIRED -> ended.epoch;
            case REMOVED -> 0;
            default -> ended.epoch + 1;
        };
        if (ended.machine.gotSigterm) {
            endAfterPrestop();
        } else if (ended.givesUp) {
            exit("gives up");
        } else if (ended.machine.cause != SupervisorMachine.Cause.SUCCEEDED) {
            restart(ended);
        } else if (job.endsAlone) {
            exit("is done");
            pod.succeed();
        } else if (job.settings.waitsForAll()) {
            report(State.PAUSED, ended.epoch, () -> awaitOthers(ended));
        } else {
            exit("is done");
        }
    }

    /** No seed lets all commands finish, so only the end of the epoch ends this wait. */
    private void awaitOthers(Execution ended) {
        world.log("the supervisor of " + pod + " waits for the others");
        watch(ended.epoch, end -> {
            if (end == SimLocalApi.EpochEnd.BY_LEAVE || end.isRemoval()) {
                exit("is done");
            } else {
                restart(ended);
            }
        });
    }

    private void restart(Execution ended) {
        if (world.now() - ended.command.startedAt - ended.hungSeconds.orElse(0) >= STEADY_SECONDS) {
            failures.reset();
            pause.reset();
        }
        boolean counts = ended.machine.cause == SupervisorMachine.Cause.FAILED
                || ended.machine.cause == SupervisorMachine.Cause.EPOCH_OVER;
        boolean pauses = counts
                && failures.charge(
                        ended.epoch,
                        ended.burntFuse,
                        ended.isOwnFailure(),
                        ended.hungSeconds.isPresent(),
                        ended.leftToOperator);
        Runnable backOff = () ->
                report(State.PAUSED, ended.epoch, () -> process.afterSeconds(pause.nextNanos() / 1e9, this::meet));
        client.post(api -> api.application().restarted(caller), TIMEOUT_SECONDS, pauses ? backOff : this::meet);
    }

    private void awaitPlan() {
        client.call(api -> api.application().leaving(), TIMEOUT_SECONDS, leaving -> {
            if (leaving.orElse(false)) {
                exit("has terminated");
            } else {
                process.after(World.nanos(0.1), this::awaitPlan);
            }
        });
    }

    private void report(State state, long epoch, Runnable done) {
        SupervisorState now = state(state, epoch);
        client.post(api -> api.report(caller, now), TIMEOUT_SECONDS, done);
    }

    SupervisorState state(State state, long epoch) {
        SupervisorReport.OnJoin onJoin =
                job.continuesOnJoin ? SupervisorReport.OnJoin.CONTINUE : SupervisorReport.OnJoin.BURN;
        return new SupervisorState(
                group,
                state,
                epoch,
                1_000 * job.settings.longestGraceSeconds(),
                hasLimitOfUser() ? job.restarts + 1 : 0,
                0,
                onJoin,
                Optional.of(SupervisorOptions.newBuilder()
                        .setWatchRanks(job.labelled)
                        .setRestarts(job.restarts > 0)
                        .setNeedsRank(job.needsRanks())
                        .setFenceBoundMilliseconds(
                                !job.needsRanks()
                                        ? 1_000 * (job.settings.longestGraceSeconds() + LONGEST_TIMEOUT_SECONDS)
                                        : 0)
                        .setSaveWithinMilliseconds(1_000 * job.settings.saveWithinSeconds())
                        .build()));
    }

    void onSigterm() {
        Runnable supervised = () -> execution.ifPresentOrElse(Execution::onSigterm, this::endAfterPrestop);
        process.after(0, () -> alone.ifPresentOrElse(CommandAlone::onSigterm, supervised));
    }

    private void endAfterPrestop() {
        ending = true;
        process.after(World.nanos(PRESTOP_SECONDS), () -> exit("has terminated"));
        awaitPlan();
    }

    void setFrozen(boolean now) {
        boolean changes = process.runs() == now;
        process.setFrozen(now);
        job.referee.setFrozen(pod, now);
        if (changes) {
            execution.ifPresent(running -> running.setFrozen(now));
        }
    }

    /** Ends the process, and with it the container and all that is left of the command. */
    void exit(String how) {
        world.log("the supervisor of " + pod + " " + how);
        process.end();
        client.close();
        execution.ifPresent(running -> running.command.end());
        job.referee.setWaiting(pod, false);
        onExit.run();
    }
}
