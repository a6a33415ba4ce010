package dev.fusebox.agent.application;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.time.Nanos;

/**
 * A lifeline that has closed without a leave. The kubelet runs the preStop hook while it stops the application, so the
 * proof of a planned exit may come later: from that hook, or from the operator. Without proof by {@link #waitNanos},
 * the exit is a failure. Until then the member hears nothing of it. On the loop's thread.
 */
final class PendingExit {
    /** The wait for a leave that is already on its way when the lifeline closes. No container restarts this fast. */
    private static final long SHORTEST_NANOS = Nanos.ofMillis(100);

    /** Without an operator, the wait for an exec hook in a pod whose kubelet also runs it after a crash, but later. */
    private static final long EXEC_HOOK_NANOS = Nanos.ofMillis(400);

    /** On a quiet node the hook comes up to 0.6 s after the exit, and a failure should be known within a second. */
    private static final long PROOF_NANOS = Nanos.ofMillis(900);

    /** How long a preStop request from the network stays valid. Any pod can send one, and so delay a failure. */
    private static final long NETWORK_PRESTOP_NANOS = Nanos.ofMillis(120_000);

    private final ApplicationHealth.Environment environment;
    private State state = State.NONE;
    private Runnable cancelDeadline = () -> {};
    private long closedNanos;
    private long question;
    private long networkPrestopUntilNanos;

    private enum State {
        /** The application's current life has had no such exit. */
        NONE,
        /** No operator could be asked. */
        AWAITS_HOOK,
        AWAITS_ANSWER,
        /** The operator has answered that the pod is not being deleted. */
        POD_STAYS,
        FAILED
    }

    PendingExit(ApplicationHealth.Environment environment) {
        this.environment = environment;
        forgetNetworkPrestop();
    }

    /** Returns the time from the exit to its deadline. */
    private long waitNanos() {
        long nanos = SHORTEST_NANOS;
        if (state == State.AWAITS_ANSWER || (state == State.AWAITS_HOOK && environment.hookProvesPlan())) {
            nanos = Math.min(ApplicationHealth.LONGEST_PROOF_NANOS, (long) (PROOF_NANOS * environment.slowdown()));
        } else if (state == State.AWAITS_HOOK && environment.hasExecHook()) {
            nanos = EXEC_HOOK_NANOS;
        }
        return Math.clamp(networkPrestopUntilNanos - closedNanos, nanos, NETWORK_PRESTOP_NANOS);
    }

    boolean isPending() {
        return state != State.NONE && state != State.FAILED;
    }

    boolean hasFailed() {
        return state == State.FAILED;
    }

    /** In a Job the kubelet also runs the hook after a crash, so the wait for an answer gives it no more time. */
    boolean hookMayFollowCrash() {
        return state == State.AWAITS_ANSWER && !environment.hookProvesPlan() && !isRecent() && !hasNetworkPrestop();
    }

    boolean hasNetworkPrestop() {
        return networkPrestopUntilNanos - environment.nowNanos() > 0;
    }

    void forgetNetworkPrestop() {
        networkPrestopUntilNanos = environment.nowNanos();
    }

    /** Moves the deadline, so that the agent's own termination can confirm the request. */
    void onNetworkPrestop() {
        networkPrestopUntilNanos = environment.nowNanos() + NETWORK_PRESTOP_NANOS;
        enter(state);
    }

    void onClosed() {
        if (environment.hasFailed()) {
            enter(State.FAILED);
        } else if (!isPending()) {
            closedNanos = environment.nowNanos();
            enter(environment.askAboutExit(++question) ? State.AWAITS_ANSWER : State.AWAITS_HOOK);
        }
    }

    void onPodStays(long number) {
        if (state == State.AWAITS_ANSWER && number == question) {
            enter(State.POD_STAYS);
        }
    }

    void onPlanned() {
        enter(State.NONE);
    }

    /** The exit before a new life is a failure, unless the same process has only reconnected. */
    void onNewLife(boolean sameProcess) {
        if (isPending() && !(sameProcess && isRecent())) {
            fail();
        }
        enter(State.NONE);
    }

    private boolean isRecent() {
        return environment.nowNanos() - closedNanos < SHORTEST_NANOS;
    }

    private void enter(State next) {
        state = next;
        cancelDeadline.run();
        if (isPending()) {
            long leftNanos = closedNanos + waitNanos() - environment.nowNanos();
            if (leftNanos > 0) {
                cancelDeadline = environment.scheduler().after(leftNanos, this::fail);
            } else {
                fail();
            }
        }
    }

    private void fail() {
        state = State.FAILED;
        environment.accept(new Input.ApplicationEnded());
    }
}
