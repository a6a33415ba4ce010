package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.agent.supervisor.SupervisorState;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.world.cluster.SimLocalApi.EpochEnd;
import java.util.Optional;

/**
 * A supervisor during one run of its command. It follows {@code execution.go}, {@code ending.go} and {@code report.go}
 * in {@code run/internal/supervise}, and has their names. Times are seconds.
 */
final class Execution {
    private static final double TICK = 0.1;
    private static final double REPORT_TIMEOUT = 1;
    private static final double NEVER = Double.POSITIVE_INFINITY;

    final SimCommand command;

    private final SimSupervisor supervisor;
    private final World world;
    private final AgentClient client;
    private final long epoch;
    private final double grace;
    private final boolean mayRestart;
    private final CommandLease lease;
    private final AgentClient.Stream<SupervisorAnswer> renewals;
    private AgentClient.Stream<Optional<EpochEnd>> events;
    private Runnable cancelTick = () -> {};
    private Cause cause = Cause.NONE;
    private boolean senderOwnsDeadline;
    private boolean gotSigterm;
    private boolean heldSigterm;
    private boolean deletedByForce;
    private boolean epochIsOver;
    private double endBegunAt;
    private double killAt = NEVER;
    private boolean terminated;
    private boolean killed;

    /** Whether SIGTERM waits until the agent knows that the command is ended. */
    private boolean announcing;

    private boolean reportPending;
    private boolean burntFuse;
    private boolean finished;

    /** Why a command ends. The first one counts. */
    enum Cause {
        NONE,
        EPOCH_OVER,
        REMOVED,
        LEASE_EXPIRED,
        FAILED,
        FAILED_FOR_GOOD,
        SIGNALLED
    }

    Execution(SimSupervisor supervisor, Ranks ranks, SupervisorAnswer first, boolean mayRestart) {
        this.supervisor = supervisor;
        this.mayRestart = mayRestart;
        world = supervisor.world;
        client = supervisor.client;
        epoch = ranks.epoch();
        grace = supervisor.job.settings.graceSeconds();
        command = new SimCommand(world, supervisor.pod, supervisor.job, supervisor.process, ranks, this::step);
        lease = new CommandLease(world, supervisor.process, first, grace, this::step);
        SupervisorState running = supervisor.state(State.RUNNING, epoch);
        renewals = client.hold((api, send) -> api.holdLease(supervisor.caller, running, send), lease::renew);
        events = watch(epoch);
    }

    private AgentClient.Stream<Optional<EpochEnd>> watch(long watched) {
        return client.hold((api, send) -> api.watch(watched, send), end -> end.ifPresent(this::onEpochEnd));
    }

    /** One turn of the loop in {@code finish}. */
    private void step() {
        if (finished) {
            return;
        }
        cancelTick.run();
        if (command.hasExited() && cause == Cause.NONE) {
            onExit();
        }
        CommandLease.Status status = lease.status();
        onLease(status);
        if (cause != Cause.NONE && !command.hasEnded() && !killed) {
            signalProcesses(status);
        }
        if (command.hasEnded() && (!reportPending || gotSigterm)) {
            finished = true;
            lease.stop();
            renewals.close();
            events.close();
            supervisor.onFinished(epoch, cause, burntFuse, gotSigterm);
        } else if (cause != Cause.NONE || status.late() || status.stale()) {
            double wait = killed || command.hasEnded() ? TICK : Math.clamp(killAt - world.now(), 0.001, TICK);
            cancelTick = supervisor.process.after(World.nanos(wait), this::step);
        }
    }

    void onSigterm() {
        gotSigterm = true;
        if (isStale(lease.status())) {
            heldSigterm = true;
        } else {
            senderOwnsDeadline = true;
            command.terminate();
        }
        step();
    }

    private boolean isStale(CommandLease.Status status) {
        return status.stale() && !senderOwnsDeadline && !terminated;
    }

    private void onLease(CommandLease.Status status) {
        if (heldSigterm && !status.stale()) {
            heldSigterm = false;
            senderOwnsDeadline = true;
            command.terminate();
        }
        if (status.expired() && cause == Cause.NONE && !senderOwnsDeadline) {
            end(Cause.LEASE_EXPIRED);
        }
    }

    private void onExit() {
        if (gotSigterm) {
            senderOwnsDeadline = !heldSigterm;
            end(Cause.SIGNALLED);
        } else {
            end(mayRestart ? Cause.FAILED : Cause.FAILED_FOR_GOOD);
        }
    }

    private void onEpochEnd(EpochEnd end) {
        events.close();
        if (end != EpochEnd.DELETED_BY_FORCE) {
            // A forced deletion may follow while the command ends.
            events = watch(SimLocalApi.UNTIL_POD_DELETED);
        }
        deletedByForce |= end == EpochEnd.DELETED_BY_FORCE;
        epochIsOver = true;
        if (cause == Cause.NONE && (!senderOwnsDeadline || deletedByForce)) {
            end(end == EpochEnd.BURNT ? Cause.EPOCH_OVER : Cause.REMOVED);
        }
        step();
    }

    private void signalProcesses(CommandLease.Status status) {
        if (world.now() >= killAt) {
            kill();
        } else if (isStale(status)) {
            if (epochIsOver || status.expired()) {
                kill();
            }
        } else if ((senderOwnsDeadline || status.terminating()) && !deletedByForce) {
            killAt = NEVER;
            if (command.hasExited()) {
                terminate();
            }
        } else if (!terminated && world.now() >= status.fenceAt()) {
            kill();
        } else if (!announcing || world.now() - endBegunAt >= REPORT_TIMEOUT || status.late()) {
            terminate();
            if (killAt == NEVER) {
                killAt = Math.min(world.now() + grace, status.fenceAt());
            }
        }
    }

    private void terminate() {
        terminated = true;
        command.terminate();
    }

    private void kill() {
        killed = true;
        command.kill();
    }

    private void end(Cause why) {
        world.log(command + " must end: " + why);
        cause = why;
        endBegunAt = world.now();
        announcing = why != Cause.SIGNALLED;
        reportPending = announcing;
        String failure = "rank " + command.rank() + " ended with exit code 1";
        switch (why) {
            case FAILED ->
                client.insist(api -> api.burn(epoch, failure), first -> {
                    burntFuse = first;
                    announceRestart();
                });
            case FAILED_FOR_GOOD ->
                client.call(api -> api.burn(epoch, failure), REPORT_TIMEOUT, first -> {
                    if (first.orElse(true)) {
                        announced();
                    } else {
                        // An exit after another member's burn costs no restart.
                        cause = Cause.FAILED;
                        announceRestart();
                    }
                });
            case EPOCH_OVER, REMOVED, LEASE_EXPIRED -> announceRestart();
            case NONE, SIGNALLED -> {}
        }
    }

    private void announceRestart() {
        client.post(api -> api.application().restarting(supervisor.caller), REPORT_TIMEOUT, this::announced);
    }

    private void announced() {
        announcing = false;
        reportPending = cause == Cause.LEASE_EXPIRED;
        if (reportPending) {
            client.insist(api -> api.burn(epoch, "a rank lost its agent"), first -> {
                reportPending = false;
                step();
            });
        }
        step();
    }
}
