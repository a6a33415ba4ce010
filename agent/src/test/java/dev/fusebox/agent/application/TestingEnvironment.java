package dev.fusebox.agent.application;

import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.time.Nanos;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The agent around {@link ApplicationHealth}. Time advances only in {@link #run}. */
public final class TestingEnvironment implements ApplicationHealth.Environment {

    final List<String> reported = new ArrayList<>();
    final List<String> resets = new ArrayList<>();

    boolean failed;
    boolean execHook;
    boolean hookProvesPlan;
    public boolean operatorAnswers;
    public double slowdown = 1;
    final List<Long> questions = new ArrayList<>();
    private DelayScheduler timers = this::after;
    private final Consumer<Input> inputs;
    private final PriorityQueue<Due> due = new PriorityQueue<>(Comparator.comparingLong(Due::atNanos));
    private long nowNanos;

    private record Due(long atNanos, Runnable action) {}

    public TestingEnvironment(Consumer<Input> inputs) {
        this.inputs = inputs;
    }

    /** Replaces the virtual timers, for a test with real sockets. */
    public TestingEnvironment withTimersOf(EventLoop loop) {
        timers = DelayScheduler.on(loop);
        return this;
    }

    public void run(long milliseconds) {
        long endNanos = nowNanos + Nanos.ofMillis(milliseconds);
        while (!due.isEmpty() && due.element().atNanos <= endNanos) {
            Due next = due.remove();
            nowNanos = next.atNanos;
            next.action.run();
        }
        nowNanos = endNanos;
    }

    @Override
    public DelayScheduler scheduler() {
        return timers;
    }

    private Runnable after(long nanos, Runnable action) {
        Due call = new Due(nowNanos + nanos, action);
        due.add(call);
        return () -> due.remove(call);
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public void accept(Input input) {
        reported.add(
                switch (input) {
                    case Input.ApplicationHealthy i -> "well";
                    case Input.ApplicationFailing i -> "unhealthy";
                    case Input.ApplicationEnded i -> "ended";
                    case Input.ApplicationLeaving i -> "away";
                    case Input.ApplicationReturned i -> "back";
                    case Input.Leaving i -> "leave";
                    default -> input.toString();
                });
        failed = input instanceof Input.ApplicationEnded || (failed && !(input instanceof Input.ApplicationHealthy));
        inputs.accept(input);
    }

    @Override
    public boolean hasFailed() {
        return failed;
    }

    @Override
    public boolean hasExecHook() {
        return execHook;
    }

    @Override
    public double slowdown() {
        return slowdown;
    }

    @Override
    public boolean hookProvesPlan() {
        return hookProvesPlan;
    }

    @Override
    public boolean askAboutExit(long number) {
        return operatorAnswers && questions.add(number);
    }

    @Override
    public void resetChecks(boolean progressOnly) {
        resets.add(progressOnly ? "progress" : "all");
    }

    @Override
    public void podTerminates() {}

    @Override
    public void departs() {
        // The tests of Supervision cover what follows.
    }
}
