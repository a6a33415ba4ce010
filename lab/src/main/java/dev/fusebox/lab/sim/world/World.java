package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.engine.LocalClock;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.watch.GroundTruth;
import dev.fusebox.lab.sim.watch.RunListener;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Holds all members and their processes. Feeds inputs to their state machines and executes the effects. */
final class World {
    private static final long MAX_START_OFFSET_NANOS = 1_000_000_000_000L;
    private static final String PORT = ":7946";

    final EventQueue<EventKind> events;
    final GroundTruth truth;
    final List<SimMember> members = new ArrayList<>();
    final ProcessScheduler scheduler;
    private final Map<MemberId, SimMember> byId = new HashMap<>();
    final ProbeSigner signer = new ProbeSigner();
    private final List<RunListener> listeners;
    private final List<RunListener.OfMessages> messageListeners;
    private Optional<SimTransport> transport = Optional.empty();
    private Optional<OperatorStreams> operatorStreams = Optional.empty();

    World(
            int capacity,
            int nodes,
            long seed,
            EventQueue<EventKind> events,
            GroundTruth truth,
            List<RunListener> listeners) {
        this.events = events;
        this.truth = truth;
        this.scheduler = new ProcessScheduler(this, new CpuWaits(seed, capacity, nodes));
        this.listeners = List.copyOf(listeners);
        this.messageListeners = listeners.stream()
                .filter(RunListener.OfMessages.class::isInstance)
                .map(RunListener.OfMessages.class::cast)
                .toList();
        for (int i = 0; i < capacity; i++) {
            MemberId id = new MemberId("m" + i);
            signer.add(id, new RandomStream(seed, i, RandomPurpose.SECRET).nextLong());
            long shown = new RandomStream(seed, i, RandomPurpose.CLOCK).upTo(MAX_START_OFFSET_NANOS);
            SimMember member = new SimMember(
                    i, id, signer.identity(id), new RandomStream(seed, i, RandomPurpose.MEMBER), new LocalClock(shown));
            members.add(member);
            byId.put(id, member);
        }
    }

    /** Sets the collaborators that cannot be constructor arguments, because they depend on this object. */
    void connect(SimTransport with) {
        transport = Optional.of(with);
    }

    void connect(SimTransport with, OperatorStreams operatorStreams) {
        connect(with);
        this.operatorStreams = Optional.of(operatorStreams);
    }

    static String address(MemberId member) {
        return member.value() + PORT;
    }

    SimMember byAddress(String address) {
        return byId(new MemberId(address.substring(0, address.length() - PORT.length())));
    }

    SimMember byId(MemberId id) {
        return Objects.requireNonNull(byId.get(id));
    }

    long now() {
        return events.atNanos();
    }

    List<RunListener> listeners() {
        return listeners;
    }

    // ---- processes ----

    /** Starts a process, with or without its persisted state. */
    void start(SimMember member, boolean keepState) {
        if (!keepState) {
            member.disk = PersistedState.NONE;
        }
        member.start++;
        Member machine = new Member(member.identity, member.disk, member.random, member.clock.local(now()));
        member.machine = Optional.of(machine);
        member.disk.fuses().epochs().forEach(group -> member.learns(group.roster()));
        truth.became(member.index, GroundTruth.Process.RUNNING, now());
        listeners.forEach(w -> w.started(now(), member.index, machine.session()));
        execute(member, machine, machine.start());
        scheduler.arm(member, machine);
        operatorStreams().attach(member);
    }

    /** Stops a process. */
    void stop(SimMember member, GroundTruth.Process as) {
        if (member.machine.isPresent()) {
            listeners.forEach(w -> w.stopped(now(), member.index));
        }
        member.end();
        scheduler.endStarvation(member);
        truth.became(member.index, as, now());
    }

    void freeze(SimMember member) {
        if (member.machine.isPresent()) {
            truth.became(member.index, GroundTruth.Process.FROZEN, now());
        }
    }

    /** Resumes a frozen process, which then sees the elapsed time and its queued inputs. */
    void resume(SimMember member) {
        if (truth.process(member.index) != GroundTruth.Process.FROZEN) {
            return;
        }
        truth.became(member.index, GroundTruth.Process.RUNNING, now());
        listeners.forEach(w -> w.resumed(now(), member.index));
        scheduler.resume(member);
    }

    // ---- inputs ----

    /** Queues an input for a member. */
    void deliver(SimMember member, Input input) {
        scheduler.deliver(member, input);
    }

    /** Reports the length of a member's input queue to the listeners. */
    void waits(SimMember member) {
        for (RunListener.OfMessages listener : messageListeners) {
            listener.waiting(now(), member.index, member.waiting.size());
        }
    }

    /** Lets the process handle a connection that its kernel accepted. Returns whether this opens a new stream. */
    boolean accepts(SimMember member, SimMember.QueuedInput next) {
        return next.input() instanceof Input.StreamOpened opened
                && transport.orElseThrow().accept(member, opened.peer(), next.connection());
    }

    /** Feeds one input to a member, without checking its deadlines. */
    void process(SimMember member, Member machine, Input input) {
        if (member.agent.isPresent()) {
            member.agent.get().receive(input);
            return;
        }
        boolean wakes = member.wokeAtNanos != now();
        member.wokeAtNanos = now();
        for (RunListener.OfMessages listener : messageListeners) {
            if (wakes) {
                listener.woke(now(), member.index);
            }
            if (input instanceof Input.Received received) {
                listener.received(now(), member.index, byId(received.from()).index, received.message());
            }
        }
        if (input instanceof Input.RosterReceived received) {
            member.learns(received.roster());
        }
        if (input instanceof Input.Received received) {
            member.lie.ifPresent(liar -> liar.onMessage(received.message(), received.from()));
        }
        execute(member, machine, machine.receive(input, member.clock.local(now())));
    }

    /** Lets a member check its deadlines. */
    void advance(SimMember member, Member machine) {
        execute(member, machine, machine.advance(member.clock.local(now())));
    }

    /** Reschedules the member's timer after its clock rate has changed. */
    void rearm(SimMember member) {
        member.timerAtNanos = SimMember.NO_TIMER;
        member.machine.ifPresent(machine -> scheduler.arm(member, machine));
    }

    // ---- effects ----

    private void execute(SimMember member, Member machine, List<Effect> effects) {
        for (int i = 0; i < effects.size(); i++) {
            perform(member, machine, effects.get(i));
        }
    }

    void perform(SimMember member, Member machine, Effect effect) {
        SimTransport network = transport.orElseThrow();
        switch (effect) {
            case Effect.Send send -> {
                SimMember to = byId(send.to());
                member.lie
                        .map(liar -> liar.distort(send.message()))
                        .orElseGet(() -> List.of(send.message()))
                        .forEach(message -> send(member, machine, to, message));
            }
            case Effect.SendFreshProbe probe ->
                network.probes.ask(member, byAddress(probe.address()), probe.query(), probe.timeoutNanos());
            case Effect.ConnectProbe touch ->
                network.probes.connectProbe(member, byAddress(touch.address()), touch.nonce(), touch.timeoutNanos());
            case Effect.AnswerFreshProbe answer -> network.probes.answer(member, answer.callToken(), answer.reply());
            case Effect.Dial dial -> network.dial(member, byAddress(dial.address()));
            case Effect.Drop drop -> network.drop(member, byId(drop.peer()));
            case Effect.Persist persist -> member.disk = persist.state();
            case Effect.Notify tell -> notifyApplication(member, machine, tell.notice());
            case Effect.Report report -> {}
            case Effect.Count count -> {}
        }
    }

    /** Sends a message that comes from the member itself or from its {@link LyingMember}. */
    void send(SimMember member, Member machine, SimMember to, Message message) {
        if (transport.orElseThrow().send(member, to, message)) {
            for (RunListener.OfMessages listener : messageListeners) {
                listener.sent(now(), member.index, to.index, machine.session(), message);
            }
        }
    }

    private void notifyApplication(SimMember member, Member machine, Notice notice) {
        listeners.forEach(w -> w.onNotice(now(), member.index, machine.session(), notice));
        operatorStreams().forwardNotice(member, notice);
    }

    private OperatorStreams operatorStreams() {
        return operatorStreams.orElseThrow();
    }
}
