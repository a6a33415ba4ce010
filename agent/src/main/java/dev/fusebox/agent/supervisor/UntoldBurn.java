package dev.fusebox.agent.supervisor;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.message.OutageStance;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Takes this pod's part in the roll call of an epoch whose end it has told no operator. While all members answer, the
 * hard leases last, and once all agree, restarted containers may step aside. docs/develop/fence.md has the argument. On
 * the loop's thread.
 */
final class UntoldBurn {
    private static final long CALL_NANOS = Nanos.ofMillis(2_000);

    /** Answers reach the farthest member of the largest group within this time. */
    private static final long FRESH_NANOS = Nanos.ofMillis(15_000);

    private final Supervision.Environment environment;
    private final Supervisors supervisors;
    private final BooleanSupplier couldStepAside;

    /** The epoch that was intact, with this pod's command at work or done, when an operator last heard the pod. */
    private Optional<GroupEpoch> lastHeardIn = Optional.empty();

    private boolean hasStream;
    private Runnable cancelCall = () -> {};

    UntoldBurn(Supervision.Environment environment, Supervisors supervisors, BooleanSupplier couldStepAside) {
        this.environment = environment;
        this.supervisors = supervisors;
        this.couldStepAside = couldStepAside;
    }

    /** Handles a stream that has opened, before the hello is sent on it. */
    void attaching() {
        hasStream = true;
        environment.accept(new Input.OperatorMayHear());
    }

    /** Handles the end of a stream, or of an attempt to open one. */
    void detached(boolean wasHeard) {
        hasStream = false;
        if (wasHeard) {
            lastHeardIn = supervisors.all().stream()
                    .filter(one -> one.state() == State.RUNNING || one.state() == State.PAUSED)
                    .filter(one -> one.epoch() > 0 && !one.group().isEmpty())
                    .map(one -> new GroupEpoch(one.group(), one.epoch()))
                    .filter(epoch -> is(epoch, FuseState.INTACT))
                    .findFirst();
        }
        callSoon();
    }

    /** Begins the roll call, if the burn is untold. */
    void callSoon() {
        if (burnt().isPresent()) {
            cancelCall.run();
            cancelCall = environment.scheduler().after(0, this::call);
        }
    }

    /** Handles the end of the agent. The others could otherwise not know that it will tell no operator. */
    void agentEnds() {
        cancelCall.run();
        untold().filter(_ -> supervisors.all().stream().noneMatch(one -> one.state() == State.RUNNING))
                .ifPresent(epoch -> call(epoch, OutageStance.GONE));
    }

    /** Returns whether all members have agreed that the commands step aside. */
    boolean allAgree() {
        return burnt().map(environment::rollCall)
                .filter(RollCallResult::allAgree)
                .isPresent();
    }

    private void call() {
        burnt().filter(_ -> !environment.asideMark().isSet()).ifPresent(epoch -> {
            cancelCall = environment.scheduler().after(CALL_NANOS, this::call);
            // When a member does not answer, its node may be lost, and the returning operator needs a witness.
            boolean allAnswer = environment.rollCall(epoch).untoldNanos() > environment.nowNanos() - FRESH_NANOS;
            call(epoch, allAnswer && couldStepAside.getAsBoolean() ? OutageStance.AGREES : OutageStance.WAITS);
        });
    }

    private void call(GroupEpoch epoch, OutageStance stance) {
        if (stance == OutageStance.WAITS || environment.asideMark().giveUpWitness(epoch)) {
            environment.accept(new Input.RollCalled(epoch, stance));
        }
    }

    private Optional<GroupEpoch> untold() {
        return lastHeardIn.filter(_ -> !hasStream);
    }

    private Optional<GroupEpoch> burnt() {
        return untold().filter(epoch -> is(epoch, FuseState.BURNT));
    }

    private boolean is(GroupEpoch epoch, FuseState fuse) {
        return environment.epochs().stream()
                .anyMatch(status -> status.roster().groupEpoch().equals(epoch) && status.fuse() == fuse);
    }
}
