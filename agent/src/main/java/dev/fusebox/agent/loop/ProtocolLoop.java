package dev.fusebox.agent.loop;

import dev.fusebox.core.member.Counter;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Member} on one event loop. Everything here happens on that loop's thread; {@link #submit} alone may be called
 * from elsewhere.
 *
 * <p>Effects are carried out in the order given, to the end, before the next input is taken: an input that arises meanwhile (a
 * stream that breaks while it is written to) waits in a short queue. Inputs from the network need no queue: they are read one
 * by one, and what is not read yet waits in the sender.
 *
 * <p>First read, then judge: a process that waited for a processor finds a heartbeat of each peer in its sockets, and must not take
 * the one that it reads last for silent. So inputs are only taken. Deadlines are looked at once for all of them, after the event loop
 * has been through its sockets again, and the same holds when a timer fires.
 */
public final class ProtocolLoop {
    /** Inputs that carrying out effects can cause at once: a few per peer. Beyond it they are dropped and counted. */
    static final int MAX_WAITING = 4_096;

    /** A timer that fails and stays due must not turn into a loop. */
    private static final long PAUSE_AFTER_DEFECT_NANOS = Nanos.ofMillis(100);

    private static final Logger LOG = Logger.getLogger(ProtocolLoop.class.getName());

    private final Member member;
    private final EventLoop eventLoop;
    private final LongSupplier clock;
    private final Deque<Input> waiting = new ArrayDeque<>();
    private @Nullable EffectHandlers handlers;
    private boolean busy;
    private boolean deadlineCheckScheduled;
    private long timerNanos = Nanos.NEVER;
    private long pauseUntilNanos = Long.MIN_VALUE;
    private @Nullable Future<?> timer;

    /**
     * A loop that has not begun.
     *
     * @param clock monotonic nanoseconds
     */
    public ProtocolLoop(Member member, EventLoop eventLoop, LongSupplier clock) {
        this.member = member;
        this.eventLoop = eventLoop;
        this.clock = clock;
    }

    /** Begins: carries out the member's first effects. Once, on the loop's thread. */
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
     * Takes an input; returns when what it asks for is carried out, unless another one is at work or the loop has not begun: then it
     * waits. What follows from deadlines comes later. On the loop's thread.
     */
    public void accept(Input input) {
        EffectHandlers to = handlers;
        if (waiting.size() < MAX_WAITING) {
            waiting.add(input);
        } else if (to != null) {
            to.counts().accept(Counter.DROPPED_QUEUE_FULL);
        }
        if (to != null && !busy) {
            drainInputs(to);
        }
    }

    /** Takes an input from another thread. Only for sources that wait for their turn, or speak seldom. */
    public void submit(Input input) {
        eventLoop.execute(() -> accept(input));
    }

    /** The groups this member is in, now. On the loop's thread. */
    public List<GroupView> views() {
        return member.views(clock.getAsLong());
    }

    /** The rosters in force; unlike {@link #views} this costs nothing. On the loop's thread. */
    public List<Roster> rosters() {
        return member.rosters();
    }

    /** One of the groups. On the loop's thread. */
    public Optional<GroupView> view(String group) {
        return member.view(group, clock.getAsLong());
    }

    /** Whether this member tries to connect to that one and cannot. On the loop's thread. */
    public boolean dialsInVain(MemberId other) {
        return member.dialsInVain(other);
    }

    /** This member's own statements that stand. On the loop's thread. */
    public List<Evidence> testimony() {
        return member.testimony(clock.getAsLong());
    }

    /** Whether the application has failed and is not back. On the loop's thread. */
    public boolean hasFailed() {
        return member.hasFailed();
    }

    /** Lifeguard's local health, 0 to 8. On the loop's thread. */
    public int localHealth() {
        return member.localHealth();
    }

    /** Whether all that must arrive at peers has been acknowledged. On the loop's thread. */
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
            // Not execute(): that would come before the next reading.
            eventLoop.schedule(() -> checkDeadlines(to), 0, TimeUnit.NANOSECONDS);
        }
    }

    private void process(EffectHandlers to, Input input) {
        long nowNanos = clock.getAsLong();
        try {
            execute(to, member.receive(input, nowNanos), nowNanos);
        } catch (RuntimeException defect) {
            // One input must not end the detection of everything else.
            defect("taking " + input.getClass().getSimpleName(), defect);
        }
    }

    private void checkDeadlines(EffectHandlers to) {
        deadlineCheckScheduled = false;
        long nowNanos = clock.getAsLong();
        busy = true;
        try {
            execute(to, member.advance(nowNanos), nowNanos);
        } catch (RuntimeException defect) {
            defect("looking at deadlines", defect);
            pauseUntilNanos = nowNanos + PAUSE_AFTER_DEFECT_NANOS;
        } finally {
            busy = false;
        }
        if (!waiting.isEmpty()) {
            drainInputs(to);
        }
        setTimer();
    }

    /** Each on its own: the member believes that all of them are done, and asks for none a second time. */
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
            case Effect.TouchHost touch ->
                to.peers().connectProbe(touch.address(), touch.subject(), touch.nonce(), touch.timeoutNanos());
            case Effect.SendFreshProbe probe ->
                to.peers().sendFreshProbe(probe.address(), probe.query(), probe.timeoutNanos());
            case Effect.AnswerFreshProbe answer -> to.peers().answerFreshProbe(answer.callToken(), answer.reply());
            case Effect.Dial dial -> to.peers().dial(dial.peer(), dial.address());
            case Effect.Drop drop -> to.peers().drop(drop.peer());
            case Effect.Persist persist -> to.store().accept(persist.state());
            case Effect.Tell tell ->
                to.listeners().forEach(listener -> notifyListener(listener, tell.notice(), nowNanos));
            case Effect.Report report -> to.reports().accept(report.evidence());
            case Effect.Count count -> to.counts().accept(count.counter());
        }
    }

    private static void notifyListener(NoticeListener listener, Notice notice, long nowNanos) {
        try {
            listener.onNotice(notice, nowNanos);
        } catch (RuntimeException defect) {
            defect("telling " + notice.getClass().getSimpleName(), defect);
        }
    }

    private static void defect(String where, RuntimeException defect) {
        LOG.log(Level.SEVERE, "defect while " + where, defect);
    }

    private void setTimer() {
        long dueNanos = Math.max(member.nextDeadlineNanos(), pauseUntilNanos);
        if (dueNanos == timerNanos) {
            return;
        }
        Future<?> old = timer;
        if (old != null) {
            old.cancel(false);
        }
        timerNanos = dueNanos;
        timer = dueNanos == Nanos.NEVER
                ? null
                : eventLoop.schedule(this::fire, Math.max(0, dueNanos - clock.getAsLong()), TimeUnit.NANOSECONDS);
    }

    private void fire() {
        timerNanos = Nanos.NEVER;
        timer = null;
        accept(new Input.TimerFired());
    }
}
