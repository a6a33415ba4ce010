package dev.fusebox.agent.application;

import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.agent.loop.NoticeListener;
import dev.fusebox.agent.pace.PodPace;
import dev.fusebox.core.hang.ProcessSteps;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;

/**
 * Decides whether the application is well, and is the only class that reports this to the member. The application is
 * well only if both sources agree: a lifeline that closed without a leave counts until the next life begins, and a
 * failed check until it succeeds. A leave lasts until the next life; the preStop hook is final. On the loop's thread.
 */
public final class ApplicationHealth implements NoticeListener {
    /** The longest wait for the preStop hook or the operator to prove that an exit was planned, on an overloaded node. */
    public static final long LONGEST_PROOF_NANOS = Nanos.ofMillis(10_000);

    private static final Input TERMINATES = new Input.Leaving("the pod terminates");

    private final Environment environment;
    private final Lifelines lifelines = new Lifelines();
    private final PendingExit exit;
    private final ProcessSteps steps = new ProcessSteps();
    private final BusyMarks marks = new BusyMarks();
    private final PodPace pace = new PodPace();

    private final EpochSteps epochSteps = new EpochSteps();
    private Optional<Leave> latestLeave = Optional.empty();
    private OptionalLong restartNanos = OptionalLong.empty();
    private long progress;
    private RankSample ranks = RankSample.NONE;
    private boolean checkFailed;
    private boolean everHeld;
    private boolean left;
    private boolean leftBySupervisor;
    private boolean terminating;
    private boolean podTerminates;

    /** The application has restarted, and has not waited for its group since. */
    private boolean starting;

    private record Leave(Caller caller, String reason) {}

    /** What the rest of the agent provides. */
    public interface Environment {
        DelayScheduler scheduler();

        long nowNanos();

        /** Passes an input to the member. */
        void accept(Input input);

        /** Returns whether a reported failure is final: a leave can no longer explain it. */
        boolean hasFailed();

        /** Returns whether the pod's preStop hook has to start a program. */
        boolean hasExecHook();

        /** Returns whether the kubelet is known to restart a crashed application, and so to run no hook after a crash. */
        boolean hookProvesPlan();

        /** Returns how many times longer than on a quiet node a preStop hook takes now; at least 1. */
        double slowdown();

        /** Asks the operator whether the pod is being deleted. Returns false if no operator can be asked. */
        boolean askAboutExit(long number);

        /** Makes checks count only from their next success: all, or only those of progress. */
        void resetChecks(boolean progressOnly);

        /** Called on the pod's preStop hook, even after a failure. */
        void podTerminates();

        /** Called just before the member leaves with its pod, unless the application has left by itself. */
        void departs();
    }

    public ApplicationHealth(Environment environment) {
        this.environment = environment;
        this.exit = new PendingExit(environment);
    }

    /** Returns whether the application has ever opened a lifeline. */
    public boolean everHeld() {
        return everHeld;
    }

    /** Returns whether the application has left, or its pod terminates. */
    public boolean leaving() {
        return left || terminating || exit.hasNetworkPrestop();
    }

    /** Returns whether the pod's local preStop hook has run, even after a failure. */
    public boolean podTerminates() {
        return podTerminates;
    }

    /**
     * Returns whether a supervisor has left and ended. The leave of another application does not count, because its
     * next life may begin without a lifeline, and so unnoticed.
     */
    public boolean finished() {
        return left && leftBySupervisor && lifelines.isEmpty();
    }

    /** Returns whether a lifeline has closed, and it is not known yet whether that was planned. */
    public boolean isExitPending() {
        return exit.isPending();
    }

    /** Returns the time of the latest call of {@link #restarted}. */
    public OptionalLong restartNanos() {
        return restartNanos;
    }

    /** Returns the number of progress reports. */
    public long progress() {
        return progress;
    }

    /** Counts a progress report, for the metrics and for progress checks. */
    public void progressed() {
        progress++;
    }

    /** Records progress with the step number of one process. */
    public void progressed(String process, long number) {
        progressed();
        steps.record(process, number, environment.nowNanos());
        epochSteps.record(number, environment.nowNanos());
        steps.current().ifPresent(step -> pace.onStep(step.number(), environment.nowNanos()));
    }

    /** Returns the counts of the application's work. */
    public PodPace pace() {
        return pace;
    }

    /** Returns the first and last steps of the epochs. */
    public EpochSteps epochSteps() {
        return epochSteps;
    }

    /** Returns the lowest step of the live processes, if one has reported since the previous call. */
    public Optional<Sample.Step> takeStep() {
        return steps.take();
    }

    /** Stores the report about the ranks that the function makes for the current time. */
    public void ranksReported(LongFunction<RankSample> report) {
        ranks = report.apply(environment.nowNanos());
        pace.onRanks(ranks);
    }

    /** Returns the latest report about the ranks, however old. Marks count in it as signs of life. */
    public RankSample ranks() {
        return ranks.withMark(marks.unmarkedMillis(environment.nowNanos()));
    }

    /** Marks silent work for that long from now on. A length of 0 ends the mark with this id. */
    public void markBusy(String id, long lengthNanos) {
        marks.set(id, lengthNanos, environment.nowNanos());
    }

    /** Handles a new lifeline, and returns the action to run when it closes. */
    public Runnable lifelineOpened(Caller holder) {
        if (lifelines.isEmpty()) {
            // A terminating pod gets no new container, so the request was not the kubelet's.
            exit.forgetNetworkPrestop();
        }
        everHeld = true;
        Lifelines.Lifeline lifeline = lifelines.add(holder);
        beginLife(holder, lifelines.firstFailure().isPresent());
        return () -> {
            steps.forget(holder.process());
            closed(lifeline);
        };
    }

    /** Handles a leave. The member leaves once the end of every lifeline is planned, unless it has failed. */
    public void leave(Caller caller, String reason) {
        lifelines.leave(caller);
        latestLeave = Optional.of(new Leave(caller, reason));
        leaveIfAllEndsArePlanned();
    }

    /** Handles a process that ends without an error. That is a planned end only if a process of the pod leaves. */
    public void exitsNormally(Caller caller) {
        boolean awaited = lifelines.awaitsNormalExit(caller);
        lifelines.exitsNormally(caller);
        if (awaited) {
            leaveIfAllEndsArePlanned();
        }
    }

    /** Returns whether another process has left, so that the way in which the caller ends decides about a failure. */
    public boolean awaitsNormalExit(Caller caller) {
        return lifelines.awaitsNormalExit(caller);
    }

    /** Handles a supervisor that ends its command: the command's lifelines may close until {@link #restarted}. */
    public void restarting(Caller supervisor) {
        lifelines.restarting(supervisor);
    }

    /** Handles a supervisor that steps aside: the end of its lifeline is neither a failure nor a leave. */
    public void release(Caller supervisor) {
        lifelines.release(supervisor);
    }

    /** Begins a new life on the supervisor's open lifeline. */
    public void restarted(Caller supervisor) {
        lifelines.restarted(supervisor);
        restartNanos = OptionalLong.of(environment.nowNanos());
        ranks = RankSample.NONE;
        marks.endAll(environment.nowNanos());
        beginLife(supervisor, true);
    }

    /**
     * Handles an application that waits for its group. After a restart it cannot pass a check before the next epoch,
     * and that epoch does not take a member with a failed check.
     */
    public void awaitsGroup() {
        if (starting) {
            starting = false;
            environment.resetChecks(false);
        }
    }

    /** Handles a failed check. An application that terminates may stop serving. */
    public void checkFailed(String reason) {
        if (!terminating) {
            checkFailed = true;
            environment.accept(new Input.ApplicationFailing(reason));
        }
    }

    /** Handles the end of all failures of checks. */
    public void checksRecovered() {
        checkFailed = false;
        reportIfWell();
    }

    /**
     * Handles the pod's local preStop hook: the member leaves once the last lifeline has closed. After a failure the
     * termination is a consequence, and no leave.
     */
    public void terminationBegins() {
        beginTermination(!exit.hookMayFollowCrash());
    }

    /** Handles the operator's answer about a closed lifeline. A deletion counts like the preStop hook. */
    public void onExitAnswer(long number, boolean planned) {
        if (planned) {
            beginTermination(true);
        } else {
            exit.onPodStays(number);
        }
    }

    private void beginTermination(boolean planned) {
        podTerminates = true;
        environment.podTerminates();
        if (!planned || environment.hasFailed()) {
            return;
        }
        terminating = true;
        if (everHeld && lifelines.isEmpty()) {
            leaveWithPod();
        }
        lifelines.forgetFailures();
        exit.onPlanned();
        if (checkFailed) {
            checksRecovered();
        }
    }

    /** Handles {@code /prestop} on the health port, which any pod may have sent. */
    public void onNetworkPrestop() {
        if (!environment.hasFailed() && !exit.hookMayFollowCrash()) {
            exit.onNetworkPrestop();
        }
    }

    /** Handles the agent's termination signal: the member leaves if a preStop request has announced it. */
    public void terminated() {
        if (terminating || exit.hasNetworkPrestop()) {
            leaveWithPod();
        }
    }

    @Override
    public void onNotice(Notice notice, long nowNanos) {
        if (notice instanceof Notice.FuseBurnt) {
            marks.endAll(environment.nowNanos());
        }
        epochSteps.onNotice(notice);
    }

    private void leaveWithPod() {
        if (!left) {
            environment.departs();
        }
        environment.accept(TERMINATES);
    }

    private void closed(Lifelines.Lifeline lifeline) {
        boolean awaited = lifeline.awaitsNormalExit();
        boolean planned = lifelines.remove(lifeline);
        if (terminating) {
            if (lifelines.isEmpty()) {
                leaveWithPod();
            }
        } else if (!planned) {
            lifelines.addFailure(lifeline);
            exit.onClosed();
        } else if (awaited) {
            leaveIfAllEndsArePlanned();
        }
    }

    private void leaveIfAllEndsArePlanned() {
        if (environment.hasFailed()) {
            return;
        }
        if (lifelines.forgetPlannedEnds()) {
            exit.onPlanned();
        }
        if (lifelines.allEndsArePlanned()) {
            latestLeave.ifPresent(leave -> {
                left = true;
                leftBySupervisor = leave.caller().supervisor();
                environment.accept(new Input.ApplicationLeaving(leave.reason()));
            });
        }
    }

    private void beginLife(Caller caller, boolean restarted) {
        if (left || restarted) {
            steps.clear();
            epochSteps.restarted();
            pace.restarted();

            // Misses during a leave are no failure, and progress needs an epoch first.
            environment.resetChecks(!left);
            starting = true;
        }
        if (left) {
            left = false;
            environment.accept(new Input.ApplicationReturned());
        }
        exit.onNewLife(lifelines.firstFailure().map(caller::speaksFor).orElse(true));
        lifelines.forgetFailures();
        reportIfWell();
    }

    private void reportIfWell() {
        if (!checkFailed && !exit.hasFailed()) {
            environment.accept(new Input.ApplicationHealthy());
        }
    }
}
