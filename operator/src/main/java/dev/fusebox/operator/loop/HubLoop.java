package dev.fusebox.operator.loop;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.hub.Hub;
import dev.fusebox.operator.hub.HubEffect;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.ingest.AgentListener;
import dev.fusebox.operator.ingest.DropListener;
import dev.fusebox.operator.repair.MarkResult;
import dev.fusebox.operator.repair.MarkTask;
import dev.fusebox.operator.repair.Orders;
import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Hub} on one thread, and its tasks on another. Input from agents is bounded: on overflow the caller
 * waits, and only a stuck loop disconnects the agent. Other input never blocks and is never dropped. Thread-safe.
 */
public final class HubLoop implements AgentListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HubLoop.class);

    private final WorkQueue inbox = new WorkQueue(Duration.ofSeconds(5));
    private final Supplier<Moment> clock;
    private final Outputs outputs;
    private final Hub hub;
    private final PendingOrders orders;
    private final Function<Task, Result> worker;
    private final Function<MarkTask, MarkResult> markWorker;
    private final Thread thread;
    private volatile long lastTurnNanos;

    /** The receivers of the hub's effects. None may block. */
    public record Outputs(
            Consumer<AgentPush> agents,
            Consumer<HubEffect.AnswerExit> exits,
            Consumer<String> statuses,
            BiConsumer<GroupSpec, HealthEvent> events,
            DropListener dropped,
            Consumer<HubEffect.RankReported> ranks) {
        /** Creates the outputs of an operator that creates no groups for workloads. */
        public Outputs(
                Consumer<AgentPush> agents,
                Consumer<HubEffect.AnswerExit> exits,
                Consumer<String> statuses,
                BiConsumer<GroupSpec, HealthEvent> events,
                DropListener dropped) {
            this(agents, exits, statuses, events, dropped, reported -> {});
        }
    }

    /** Starts the loop of an operator whose pods have no Services. */
    public HubLoop(
            Grants grants, Supplier<Moment> clock, Function<Orders, Function<Task, Result>> workers, Outputs outputs) {
        this(grants, clock, workers, task -> MarkResult.NO_SERVICE, outputs);
    }

    /** Starts the loop. {@code workers} creates the worker, given the way to send orders. */
    public HubLoop(
            Grants grants,
            Supplier<Moment> clock,
            Function<Orders, Function<Task, Result>> workers,
            Function<MarkTask, MarkResult> markWorker,
            Outputs outputs) {
        this.markWorker = markWorker;
        this.clock = clock;
        this.outputs = outputs;
        this.hub = new Hub(grants, clock.get(), this::execute);
        this.orders = new PendingOrders(outputs.agents());
        this.worker = workers.apply(orders);
        this.lastTurnNanos = nowNanos();
        this.thread = Thread.ofPlatform().name("hub").daemon().start(this::run);
    }

    /** Returns the hub, for reading. */
    public Hub hub() {
        return hub;
    }

    /** Queues an input. */
    public void submit(HubInput input) {
        inbox.submit(() -> hub.receive(input, clock.get()));
    }

    /** Returns the monotonic time by the hub's clock. */
    public long nowNanos() {
        return clock.get().nanos();
    }

    /** Returns the nanoseconds since the loop last completed an iteration; the measure of liveness. */
    public long lagNanos() {
        return nowNanos() - lastTurnNanos;
    }

    @Override
    public boolean attached(AgentHello hello) {
        return submitFromAgent(new HubInput.AgentAttached(hello));
    }

    @Override
    public boolean onMessage(String uid, AgentMessage message) {
        return submitFromAgent(new HubInput.AgentReported(uid, message));
    }

    @Override
    public void refusedAtLimit(String uid, int limit) {
        submitFromAgent(new HubInput.AgentOverLimit(uid, limit));
    }

    @Override
    public void detached(String uid) {
        submit(new HubInput.AgentDetached(uid));
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private boolean submitFromAgent(HubInput input) {
        return inbox.submitFromAgent(() -> hub.receive(input, clock.get()));
    }

    private void run() {
        try {
            while (true) {
                inbox.take(Math.max(0, hub.nextDeadlineNanos() - nowNanos())).forEach(this::runGuarded);
                runGuarded(() -> {
                    if (hub.advance(clock.get())) {
                        hub.tickEnded(clock.get());
                    }
                    lastTurnNanos = nowNanos();
                });
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
    }

    private void runGuarded(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException defect) {
            execute(new HubEffect.Defect(defect));
        }
    }

    private void execute(HubEffect effect) {
        switch (effect) {
            case HubEffect.Send(AgentPush push) -> outputs.agents().accept(push);
            case HubEffect.AnswerExit question -> outputs.exits().accept(question);
            case HubEffect.WriteStatus(String key) -> outputs.statuses().accept(key);
            case HubEffect.Emit emit -> outputs.events().accept(emit.group(), emit.event());
            case HubEffect.Dropped drop -> outputs.dropped().dropped(drop.uid(), drop.reason());
            case HubEffect.RankReported reported -> outputs.ranks().accept(reported);
            case HubEffect.OrderAnswered answer -> orders.result(answer.uid(), answer.result());
            case HubEffect.RunTask(Task task) ->
                Thread.ofVirtual()
                        .name("remediation")
                        .start(() -> submit(new HubInput.TaskEnded(
                                task, runTask(worker, task, Result.blocked(Reason.READ_NOT_FRESH)))));
            case HubEffect.RunMark(MarkTask task) ->
                Thread.ofVirtual()
                        .name("mark")
                        .start(() ->
                                submit(new HubInput.MarkEnded(task, runTask(markWorker, task, MarkResult.NOT_FRESH))));
            case HubEffect.Defect defect ->
                LOG.error(
                        "internal error: the operator skips one step and continues; please report this",
                        defect.cause());
        }
    }

    private static <T, R> R runTask(Function<T, R> worker, T task, R afterDefect) {
        try {
            return worker.apply(task);
        } catch (RuntimeException defect) {
            LOG.error("internal error in {}: the operator checks this repair again; please report this", task, defect);
            return afterDefect;
        }
    }
}
