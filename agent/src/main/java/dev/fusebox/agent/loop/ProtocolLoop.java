package dev.fusebox.agent.loop;

import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.LastAnswer;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Member} on one event loop. Not thread-safe.
 *
 * <p>All effects of an input are executed, in order, before the next input is processed. An input that an effect causes
 * (a stream that breaks during a write) waits in a short queue. Network inputs need no queue: they are read one at a
 * time, and unread data waits in the sender.
 *
 * <p>Sockets are read before deadlines are checked. A process that was starved of CPU finds a heartbeat from each peer
 * in its sockets, and must not suspect the peer that it reads last. So processing an input checks no deadlines. They
 * are checked once per batch, after the event loop has polled its sockets again; the same applies when a timer fires.
 */
public final class ProtocolLoop {
    /** Limit for queued inputs; effects cause a few per peer at once. Further inputs are dropped and counted. */
    static final int MAX_WAITING = 4_096;

    /** Prevents a busy loop if a deadline check throws and the deadline stays due. */
    private static final long PAUSE_AFTER_DEFECT_NANOS = Nanos.ofMillis(100);

    private static final Logger LOG = Logger.getLogger(ProtocolLoop.class.getName());

    private final Member member;
    private final DelayScheduler scheduler;
    private final LongSupplier clock;
    private final Deque<Input> waiting = new ArrayDeque<>();
    private @Nullable EffectHandlers handlers;
    private boolean busy;
    private boolean deadlineCheckScheduled;
    private long timerNanos = Nanos.NEVER;
    private long pauseUntilNanos = Long.MIN_VALUE;
    private Runnable cancelTimer = () -> {};

    /**
     * Creates a loop that has not started.
     *
     * @param clock monotonic nanoseconds
     */
    public ProtocolLoop(Member member, DelayScheduler scheduler, LongSupplier clock) {
        this.member = member;
        this.scheduler = scheduler;
        this.clock = clock;
    }

    /** Starts the member and executes its first effects. Call once, on the loop's thread. */
    public void start(EffectHandlers to) {
        handlers = to;
        busy = true;
        try {
            execute(to, member.start(), clock.getAsLong());
        } finally {
            busy = false;
        }
        drainInputs(to);
    }

    /**
     * Processes an input and executes its effects before returning. Only queues the input if another one is being
     * processed or the loop has not started. Deadlines are checked later. On the loop's thread.
     */
    public void accept(Input input) {
        EffectHandlers to = handlers;
        if (waiting.size() < MAX_WAITING) {
            waiting.add(input);
        } else if (to != null) {
            to.counts().accept(MetricCounter.DROPPED_QUEUE_FULL);
        }
        if (to != null && !busy) {
            drainInputs(to);
        }
    }

    /** Returns the current views of this member's groups. On the loop's thread. */
    public List<GroupView> views() {
        return member.views(clock.getAsLong());
    }

    /** Returns what the member sees at first hand. Cheap, unlike {@link #views}. On the loop's thread. */
    public List<ObserverView> observerViews() {
        return member.observerViews(clock.getAsLong());
    }

    /** Returns the current rosters. Cheap, unlike {@link #views}. On the loop's thread. */
    public List<Roster> rosters() {
        return member.rosters();
    }

    /** Returns how sure the member is of each group's epoch. Cheap, unlike {@link #views}. On the loop's thread. */
    public List<EpochStatus> epochs() {
        return member.epochs(clock.getAsLong());
    }

    /** See {@link Member#contactNanos}. On the loop's thread. */
    public long contactNanos(GroupEpoch epoch) {
        return member.contactNanos(epoch);
    }

    /** See {@link Member#rollCall}. On the loop's thread. */
    public RollCallResult rollCall(GroupEpoch epoch) {
        return member.rollCall(epoch);
    }

    /** See {@link Member#tookPart}. On the loop's thread. */
    public Optional<Boolean> tookPart(GroupEpoch epoch) {
        return member.tookPart(epoch);
    }

    /** See {@link Member#lastAnswers}. On the loop's thread. */
    public List<LastAnswer> lastAnswers() {
        return member.lastAnswers();
    }

    /** Returns the current view of one group. On the loop's thread. */
    public Optional<GroupView> view(String group) {
        return member.view(group, clock.getAsLong());
    }

    /** Returns whether this member's attempts to connect to the other one are failing. On the loop's thread. */
    public boolean cannotConnect(MemberId other) {
        return member.cannotConnect(other);
    }

    /** Returns the progress of the epochs about which this member informs the operator. On the loop's thread. */
    public Map<GroupEpoch, Progress> progressForOperator() {
        return member.progressForOperator(clock.getAsLong());
    }

    /** Returns this member's own current evidence. On the loop's thread. */
    public List<Evidence> ownStatements() {
        return member.ownStatements(clock.getAsLong());
    }

    /** Returns whether the application has failed and not recovered. On the loop's thread. */
    public boolean hasFailed() {
        return member.hasFailed();
    }

    /** Returns whether the member has left or failed. On the loop's thread. */
    public boolean hasLeftOrFailed() {
        return member.hasLeftOrFailed();
    }

    /** Returns lifeguard's local health, 0 to 8. On the loop's thread. */
    public int localHealth() {
        return member.localHealth();
    }

    /** Returns whether peers have acknowledged all reliable messages. On the loop's thread. */
    public boolean settled() {
        return member.settled();
    }

    private void drainInputs(EffectHandlers to) {
        busy = true;
        try {
            for (Input next = waiting.poll(); next != null; next = waiting.poll()) {
                process(to, next);
            }
        } finally {
            busy = false;
        }
        if (!deadlineCheckScheduled) {
            deadlineCheckScheduled = true;
            scheduler.after(0, () -> checkDeadlines(to));
        }
    }

    private void process(EffectHandlers to, Input input) {
        long nowNanos = clock.getAsLong();
        try {
            execute(to, member.receive(input, nowNanos), nowNanos);
        } catch (RuntimeException defect) {
            // A bug in handling one input must not stop failure detection.
            defect("handling " + input.getClass().getSimpleName(), defect);
        }
    }

    private void checkDeadlines(EffectHandlers to) {
        deadlineCheckScheduled = false;
        long nowNanos = clock.getAsLong();
        busy = true;
        try {
            execute(to, member.advance(nowNanos), nowNanos);
        } catch (RuntimeException defect) {
            defect("checking deadlines", defect);
            pauseUntilNanos = nowNanos + PAUSE_AFTER_DEFECT_NANOS;
        } finally {
            busy = false;
        }
        if (!waiting.isEmpty()) {
            drainInputs(to);
        }
        setTimer();
    }

    /** Executes each effect even if another one throws: the member assumes that all are done, and repeats none. */
    private void execute(EffectHandlers to, List<Effect> effects, long nowNanos) {
        for (Effect effect : effects) {
            try {
                execute(to, effect, nowNanos);
            } catch (RuntimeException defect) {
                defect("carrying out " + effect.getClass().getSimpleName(), defect);
            }
        }
    }

    private void execute(EffectHandlers to, Effect effect, long nowNanos) {
        switch (effect) {
            case Effect.Send send -> to.peers().send(send.to(), send.message());
            case Effect.ConnectProbe touch ->
                to.peers().connectProbe(touch.address(), touch.subject(), touch.nonce(), touch.timeoutNanos());
            case Effect.SendFreshProbe probe ->
                to.peers().sendFreshProbe(probe.address(), probe.query(), probe.timeoutNanos());
            case Effect.AnswerFreshProbe answer -> to.peers().answerFreshProbe(answer.callToken(), answer.reply());
            case Effect.Dial dial -> to.peers().dial(dial.peer(), dial.address());
            case Effect.Drop drop -> to.peers().drop(drop.peer());
            case Effect.Persist persist -> to.store().accept(persist.state());
            case Effect.Notify tell ->
                to.listeners().forEach(listener -> notifyListener(listener, tell.notice(), nowNanos));
            case Effect.Report report -> to.reports().accept(report.evidence());
            case Effect.Count count -> to.counts().accept(count.counter());
        }
    }

    private static void notifyListener(NoticeListener listener, Notice notice, long nowNanos) {
        try {
            listener.onNotice(notice, nowNanos);
        } catch (RuntimeException defect) {
            defect("delivering " + notice.getClass().getSimpleName(), defect);
        }
    }

    private static void defect(String where, RuntimeException defect) {
        LOG.log(Level.SEVERE, "internal error while " + where + "; the agent goes on, please report this", defect);
    }

    private void setTimer() {
        long dueNanos = Math.max(member.nextDeadlineNanos(), pauseUntilNanos);
        if (dueNanos == timerNanos) {
            return;
        }
        cancelTimer.run();
        timerNanos = dueNanos;
        if (dueNanos != Nanos.NEVER) {
            cancelTimer = scheduler.after(Math.max(0, dueNanos - clock.getAsLong()), this::fire);
        }
    }

    private void fire() {
        timerNanos = Nanos.NEVER;
        cancelTimer = () -> {};
        accept(new Input.TimerFired());
    }
}
