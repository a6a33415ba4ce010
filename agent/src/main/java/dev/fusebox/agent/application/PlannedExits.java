package dev.fusebox.agent.application;

import dev.fusebox.core.member.Notice;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/**
 * Distinguishes a planned exit of the application from a failure. The kubelet runs the pod's preStop hook while it
 * stops the application, so the preStop request may arrive after the lifeline has closed. If such a request may still
 * come, the failure is held back from the other members for a grace period. The operator is asked whether
 * the pod is being deleted, and its answer ends the wait. On the loop's thread.
 */
final class PlannedExits {
    /**
     * The extra latency of an exec hook in the agent's container over an HTTP hook. It is the grace period without an
     * operator in a pod whose hook may also follow a crash.
     */
    private static final long EXEC_HOOK_NANOS = Nanos.ofMillis(300);

    /**
     * How long a preStop request from the network stays valid. Any pod can send one, so this bounds how long that pod
     * can delay a failure report. It need not cover a long termination grace period: the operator announces a planned
     * exit when the pod is deleted, and this is the fallback for an absent operator.
     */
    private static final long NETWORK_PRESTOP_NANOS = Nanos.ofMillis(120_000);

    /**
     * Maximum delay of a preStop request after the exit. Later requests do not apply to that exit, so that repeated
     * requests delay a failure report only once.
     */
    private static final long LATE_PRESTOP_NANOS = Nanos.ofMillis(1_000);

    /**
     * The full grace period on a node with a processor for each thread. There the preStop request comes up to 0.6 s after
     * the exit, and all members should learn of a failure within a second.
     */
    private static final long GRACE_NANOS = Nanos.ofMillis(800);

    /** On an overloaded node the grace period grows with the load, as the time of the hook does, up to this. */
    private static final long LONGEST_GRACE_NANOS = Nanos.ofMillis(10_000);

    /** From this slowdown on, the agent itself may be too late to take a failure back. */
    private static final double OVERLOADED = 2;

    /**
     * The member publishes a failure after 100 ms. An answer within this shorter time therefore delays no crash; without
     * one, the failure is taken back and held.
     */
    private static final long PROMPT_ANSWER_NANOS = Nanos.ofMillis(80);

    /** A lifeline that reopens within this time belongs to the same application: no container restarts that fast. */
    private static final long RECONNECT_NANOS = Nanos.ofMillis(100);

    /** A failure that causes no notice, as in a forming group, counts as published after this time. */
    private static final long PUBLISH_TIMEOUT_NANOS = Nanos.ofMillis(1_000);

    private final ApplicationHealth.Environment environment;
    private final Runnable onFailure;
    private final Runnable onRecovery;
    private final PlannedChanges changes;
    private long networkPrestopUntilNanos;

    /** Cancels the running grace period, if any, for the exit at {@code closedNanos}. */
    private Optional<Runnable> waiting = Optional.empty();

    private long closedNanos;
    private long fullGraceNanos = GRACE_NANOS;

    /** A failure was reported to the member and may still be retracted. */
    private boolean failing;

    /** A delayed failure has not been published yet; a recovery must wait until it has. */
    private boolean failureUnpublished;

    /** The number of the latest question to the operator. */
    private long question;

    /** The exit of that question is still undecided. */
    private boolean unanswered;

    private boolean hookMayFollowCrash;

    PlannedExits(ApplicationHealth.Environment environment, Runnable onFailure, Runnable onRecovery) {
        this.environment = environment;
        this.onFailure = onFailure;
        this.onRecovery = onRecovery;
        this.changes = new PlannedChanges(environment::rosters, environment.nowNanos());
        this.networkPrestopUntilNanos = environment.nowNanos();
    }

    /** Returns whether a closed lifeline counts as a failure now. */
    boolean failed() {
        return failing || failureUnpublished;
    }

    boolean isHeldBack() {
        return waiting.isPresent();
    }

    /**
     * Returns whether only the operator can still excuse the exit. In a Job the kubelet also runs the hook after a crash,
     * so a wait for the operator must not give that hook more time.
     */
    boolean hookMayFollowCrash() {
        return hookMayFollowCrash;
    }

    /** Returns whether a preStop request from the network is still valid. */
    boolean hasNetworkPrestop() {
        return networkPrestopLeftNanos() > 0;
    }

    void forgetNetworkPrestop() {
        networkPrestopUntilNanos = environment.nowNanos();
    }

    /**
     * Handles a preStop request from the network, which alone never causes a leave. A closed lifeline is held back
     * until the agent's own termination confirms the request, or the request expires.
     */
    void onNetworkPrestop() {
        long nowNanos = environment.nowNanos();
        networkPrestopUntilNanos = nowNanos + NETWORK_PRESTOP_NANOS;
        if (nowNanos - closedNanos < LATE_PRESTOP_NANOS && retractFailure()) {
            await(NETWORK_PRESTOP_NANOS);
        }
    }

    /**
     * Handles a new life. The exit before it is still published, unless the application has only reconnected.
     *
     * @param sameProcess whether the process that exited may be the one that begins this life
     */
    void opened(boolean sameProcess) {
        boolean recent = environment.nowNanos() - closedNanos < RECONNECT_NANOS;
        boolean unpublished = cancelWait() || (failing && recent);
        if (unpublished && !(recent && sameProcess)) {
            failLate();
        }
        failing = false;
        forgetQuestion();
    }

    /** Handles a lifeline that closed without a leave. */
    void closed() {
        if (waiting.isEmpty()) {
            closedNanos = environment.nowNanos();
            if (!failing && !environment.hasFailed()) {
                ask(++question);
            }
            double slowdown = environment.slowdown();
            fullGraceNanos = Math.min(LONGEST_GRACE_NANOS, (long) (GRACE_NANOS * slowdown));
            long graceNanos = graceNanos();
            if (graceNanos > 0) {
                await(graceNanos);
            } else if (unanswered && !failing && slowdown >= OVERLOADED) {
                awaitAnswer(fullGraceNanos);
            } else {
                fail();
            }
        }
    }

    /** Handles the operator's answer that the pod is not being deleted. */
    void onUnplanned(long number) {
        if (isUnanswered(number)) {
            unanswered = false;
            if (!hasNetworkPrestop() && cancelWait()) {
                hookMayFollowCrash = !environment.hookProvesPlan();
                failLate();
            }
        }
    }

    private void ask(long number) {
        unanswered = environment.askAboutExit(number);
        if (unanswered) {
            environment.scheduler().after(PROMPT_ANSWER_NANOS, () -> holdUnlessAnswered(number));
        }
    }

    private void holdUnlessAnswered(long number) {
        if (isUnanswered(number) && failing && !environment.hasFailed()) {
            retractFailure();
            unanswered = true;
            awaitAnswer(fullGraceNanos - PROMPT_ANSWER_NANOS);
        }
    }

    private void awaitAnswer(long nanos) {
        hookMayFollowCrash = !environment.hookProvesPlan();
        await(nanos);
    }

    private boolean isUnanswered(long number) {
        return unanswered && number == question;
    }

    private void forgetQuestion() {
        unanswered = false;
        hookMayFollowCrash = false;
    }

    void onNotice(Notice notice) {
        if (notice instanceof Notice.MemberFailed || notice instanceof Notice.FuseBurnt) {
            onFailurePublished();
        }
        changes.onNotice(notice, environment.nowNanos());
    }

    private long graceNanos() {
        long hookNanos = environment.hookProvesPlan() ? fullGraceNanos : EXEC_HOOK_NANOS;
        long stableNanos = environment.dependsOnExecHook() ? hookNanos : 0;
        return Math.max(
                changes.underWay(environment.nowNanos()) ? fullGraceNanos : stableNanos, networkPrestopLeftNanos());
    }

    private long networkPrestopLeftNanos() {
        return Math.max(0, networkPrestopUntilNanos - environment.nowNanos());
    }

    private void await(long nanos) {
        waiting = Optional.of(environment.scheduler().after(nanos, () -> {
            waiting = Optional.empty();
            failLate();
        }));
    }

    /** Retracts a failure that is held back or may not have reached other members. Returns whether there was one. */
    boolean retractFailure() {
        forgetQuestion();
        boolean reported = failing;
        if (reported) {
            failing = false;
            failureUnpublished = false;
            onRecovery.run();
        }
        return cancelWait() || reported;
    }

    /** Cancels the grace period. Returns whether one was running. */
    private boolean cancelWait() {
        Optional<Runnable> was = waiting;
        waiting = Optional.empty();
        was.ifPresent(Runnable::run);
        return was.isPresent();
    }

    private void failLate() {
        failureUnpublished = true;
        fail();
        environment.scheduler().after(PUBLISH_TIMEOUT_NANOS, this::onFailurePublished);
    }

    private void onFailurePublished() {
        if (failureUnpublished) {
            failureUnpublished = false;
            onRecovery.run();
        }
    }

    private void fail() {
        failing = true;
        onFailure.run();
    }
}
