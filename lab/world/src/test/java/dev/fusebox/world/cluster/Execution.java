package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.SupervisorAnswer;
import dev.fusebox.agent.supervisor.SupervisorState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.world.cluster.SimLocalApi.EpochEnd;
import dev.fusebox.world.cluster.SupervisorMachine.Cause;
import java.util.OptionalInt;
import java.util.function.Consumer;

/**
 * A supervisor during one run of its command: passes events to its machine, and talks to the agent. It follows
 * {@code execution.go} and {@code report.go} in {@code run/internal/supervise}.
 */
final class Execution {
    private static final double REPORT_SECONDS = SupervisorMachine.REPORT_TIMEOUT / 1e9;
    private static final double LAST_BURN_SECONDS = 1;
    private static final double LEAVE_SECONDS = 2;

    final SimCommand command;
    final SupervisorMachine machine;
    final long epoch;
    boolean burntFuse;
    boolean givesUp;

    /** Whether the operator counted the job's failures when the machine got its cause. */
    boolean leftToOperator;

    /** For how long the job had hung, if that has ended the epoch. */
    OptionalInt hungSeconds = OptionalInt.empty();

    private final SimSupervisor supervisor;
    private final SimProcess process;
    private final AgentClient client;
    private final boolean hasRestartLeft;
    private final SupervisorTrace trace;
    private Runnable stopRenewals = () -> {};
    private RunAdvice advice;
    private int heldMilliseconds;
    private Runnable stopWatching;
    private Runnable cancelTimer = () -> {};
    private long timerAt = Nanos.NEVER;
    private boolean reportBegun;
    private boolean reportPending;
    private boolean finished;

    private record Renewal(SupervisorAnswer answer, RunAdvice advice, long requestedAt) {}

    Execution(SimSupervisor supervisor, Ranks ranks, SimSupervisor.Answer answer, boolean hasRestartLeft) {
        SupervisorAnswer first = answer.renewal();
        advice = answer.advice();
        this.supervisor = supervisor;
        this.hasRestartLeft = hasRestartLeft;
        process = supervisor.process;
        client = supervisor.client;
        epoch = ranks.epoch();
        JobSettings settings = supervisor.job.settings;
        trace = new SupervisorTrace(process);
        trace.add("start " + settings.graceSeconds() + " " + settings.saveWithinSeconds() + " "
                + trace.of(first, process.nowNanos()));
        supervisor.job.addTrace(trace);
        command = new SimCommand(supervisor, ranks, trace, this::onProcessEnd);
        machine = new SupervisorMachine(command, settings, first, process.nowNanos());
        machine.renew(first.hardLease(), process.nowNanos());
        heldMilliseconds = first.hardLease().milliseconds();
        holdLease();
        stopWatching = supervisor.watch(epoch, this::onEpochEnd);
        advance();
    }

    /** A request counts from its arrival here. The real one counts from its sending, and is repeated if it was slow. */
    private void holdLease() {
        SupervisorState running = supervisor.state(State.RUNNING, epoch).holding(heldMilliseconds);
        AgentClient.Route<Renewal> route = (api, send) -> {
            long requestedAt = process.nowNanos();
            return api.holdLease(
                    supervisor.caller, running, answer -> send.accept(new Renewal(answer, api.advice(), requestedAt)));
        };
        stopRenewals.run();
        stopRenewals = client.hold(route, this::onRenewal)::close;
    }

    /** Returns whether the machine takes the event. A timer that is due at the same time comes first. */
    private boolean takes(String event) {
        if (process.nowNanos() >= timerAt) {
            advance();
        }
        if (!finished) {
            trace.add(event);
            machine.wake(process.nowNanos());
        }
        return !finished;
    }

    private void step(String event, Runnable change) {
        if (takes(event)) {
            change.run();
            advance();
        }
    }

    private void advance() {
        if (finished) {
            return;
        }
        machine.wake(process.nowNanos());
        setTimer(machine.advance());
        if (machine.cause != Cause.NONE && !reportBegun) {
            startReport();
        }
        if (command.hasEnded() && (!reportPending || machine.gotSigterm)) {
            finished = true;
            stopRenewals.run();
            stopWatching.run();
            supervisor.onFinished(this);
        }
    }

    private void setTimer(long tickAt) {
        timerAt = machine.limit(tickAt == Nanos.NEVER ? machine.lease.lateAt() : tickAt);
        cancelTimer.run();
        if (timerAt != Nanos.NEVER) {
            cancelTimer = process.after(timerAt - process.nowNanos(), this::advance);
        }
    }

    private void onRenewal(Renewal renewal) {
        SupervisorAnswer answer = renewal.answer();
        long requestedAt = renewal.requestedAt();
        if (!takes("renewal " + trace.of(answer, requestedAt))) {
            return;
        }
        if (answer.timeoutMilliseconds() >= 0) {
            advice = renewal.advice();
        }
        machine.renew(answer.hardLease(), requestedAt);
        if (answer.hardLease().milliseconds() != heldMilliseconds) {
            heldMilliseconds = answer.hardLease().milliseconds();
            holdLease();
        }
        machine.lease.renew(answer);
        advance();
    }

    private void onProcessEnd(int code, boolean all) {
        step("exit " + code + " " + all, () -> {
            command.exit(all);
            machine.onExit(code);
        });
    }

    /** Returns whether the command has burnt the fuse with an error of its own. */
    boolean isOwnFailure() {
        return burntFuse && !command.crash.blamesPeer();
    }

    void onSigterm() {
        step("sigterm", machine::onSigterm);
    }

    void setFrozen(boolean frozen) {
        trace.add(frozen ? "freeze" : "wake");
        if (!frozen) {
            advance();
        }
    }

    private void onEpochEnd(EpochEnd end) {
        step("end " + end, () -> {
            if (end != EpochEnd.DELETED_BY_FORCE) {
                // A forced deletion may follow while the command ends.
                stopWatching = supervisor.watch(SimLocalApi.UNTIL_POD_DELETED, this::onEpochEnd);
            }
            supervisor.pod.agent().ifPresent(agent -> hungSeconds = agent.localApi.hungSeconds(epoch));
            machine.onEpochEnd(end);
        });
    }

    private void startReport() {
        supervisor.world.log(command + " must end: " + machine.cause);
        reportBegun = true;
        leftToOperator = supervisor.leavesCountToOperator(advice);
        reportPending = machine.cause != Cause.SIGNALLED;
        switch (machine.cause) {
            case FAILED -> reportFailure();
            case SUCCEEDED ->
                client.post(
                        api -> api.application().leave(supervisor.caller, "its work is done"),
                        LEAVE_SECONDS,
                        this::announced);
            case DEPARTING -> client.insist(api -> api.burn(epoch, Trigger.DEPARTS), first -> announceRestart());
            case EPOCH_OVER, REMOVED, LEASE_EXPIRED -> announceRestart();
            case NONE, SIGNALLED -> {}
        }
    }

    private void reportFailure() {
        boolean mayRestart = leftToOperator || hasRestartLeft;
        boolean own = !command.crash.blamesPeer();
        Trigger trigger = own ? Trigger.COMMAND_FAILED : Trigger.COMMAND_LOST_PEER;
        Consumer<Boolean> onBurn = first -> {
            burntFuse = first;
            if (supervisor.job.labelled) {
                client.post(
                        api -> api.reportFailure(epoch, command.crash.report(command.step), first),
                        REPORT_SECONDS,
                        () -> {});
            }
            // An exit after another member's burn costs no restart.
            givesUp = isOwnFailure() && !mayRestart;
            if (givesUp) {
                announced();
            } else {
                announceRestart();
            }
        };
        if (mayRestart) {
            client.insist(api -> api.burn(epoch, trigger), onBurn);
        } else {
            client.call(api -> api.burn(epoch, trigger), LAST_BURN_SECONDS, first -> onBurn.accept(first.orElse(true)));
        }
    }

    private void announceRestart() {
        client.post(api -> api.application().restarting(supervisor.caller), REPORT_SECONDS, this::announced);
    }

    private void announced() {
        step("announced", () -> {
            machine.announced = true;
            reportPending = machine.cause == Cause.LEASE_EXPIRED;
            if (reportPending) {
                client.insist(
                        api -> api.burn(epoch, Trigger.AGENT_LOST),
                        first -> step("reported", () -> reportPending = false));
            }
        });
    }
}
