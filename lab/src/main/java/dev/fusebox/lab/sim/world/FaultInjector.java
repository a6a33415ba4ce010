package dev.fusebox.lab.sim.world;

import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.network.NetworkFaults;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Injects the faults of a scenario and records them in the ground truth. */
final class FaultInjector {
    /** The time that a leaving pod has to announce its leave. */
    private static final long LEAVE_NANOS = 1_000_000_000L;

    /** The interval at which a lying member sends unsolicited evidence. */
    private static final long LIE_NANOS = 200_000_000L;

    private static final int BEGIN = 0;
    private static final int END = 1;
    private static final int TURN = 2;

    private final World world;
    private final SimTransport transport;
    private final NetworkFaults impairments;
    private final SimOperator operator;
    private final OperatorStreams operatorStreams;
    private final Scenario scenario;
    private final FaultyMembers faultyMembers;
    private final long seed;
    private final Map<Integer, List<Integer>> faultyByFault = new HashMap<>();
    private final Map<Integer, Integer> freezes = new HashMap<>();
    private final TreeSet<Integer> active = new TreeSet<>();
    private final TreeSet<Integer> on = new TreeSet<>();
    private final TreeSet<Integer> mayBurn = new TreeSet<>();
    private TreeSet<Integer> behindBadLinks = new TreeSet<>();

    FaultInjector(
            World world,
            SimTransport transport,
            NetworkFaults impairments,
            SimOperator operator,
            OperatorStreams operatorStreams,
            Scenario scenario,
            long seed) {
        this.world = world;
        this.transport = transport;
        this.impairments = impairments;
        this.operator = operator;
        this.operatorStreams = operatorStreams;
        this.scenario = scenario;
        this.faultyMembers = new FaultyMembers(scenario, this::isThere);
        this.seed = seed;
    }

    /** Schedules all faults. */
    void schedule() {
        if (faultyMembers.everywhere()) {
            for (int i = 0; i < scenario.everyone(); i++) {
                world.truth.beginFault(i, 0);
            }
            world.truth.causeBegins(0);
        }
        for (Fault fault : scenario.faults()) {
            world.events.add(fault.atNanos(), EventKind.FAULT, fault.index(), 0, BEGIN);
            if (fault.untilNanos() < scenario.durationNanos()) {
                world.events.add(fault.untilNanos(), EventKind.FAULT, fault.index(), 0, END);
            }
        }
    }

    /** Begins, ends or toggles a fault. */
    void step(int index, long step) {
        Fault fault = scenario.faults().get(index);
        if (step == BEGIN) {
            begin(fault);
        } else if (step == END) {
            active.remove(index);
            end(fault);
        } else if (active.contains(index)) {
            turn(fault);
        }
        updateLinkFaults();
    }

    private boolean isThere(int member) {
        GroundTruth.Process process = world.truth.process(member);
        return process == GroundTruth.Process.RUNNING || process == GroundTruth.Process.FROZEN;
    }

    /** Recomputes which members are faulty because of bad links; this depends on which peers are present. */
    private void updateLinkFaults() {
        TreeSet<Integer> now = faultyMembers.behindBadLinks();
        now.stream().filter(m -> !behindBadLinks.contains(m)).forEach(m -> world.truth.beginFault(m, world.now()));
        behindBadLinks.stream().filter(m -> !now.contains(m)).forEach(m -> world.truth.endFault(m, world.now()));
        if (behindBadLinks.isEmpty() && !now.isEmpty()) {
            world.truth.causeBegins(world.now());
        } else if (!behindBadLinks.isEmpty() && now.isEmpty()) {
            world.truth.causeEnds(world.now());
        }
        behindBadLinks = now;
    }

    private void begin(Fault fault) {
        List<Integer> hit = faultyMembers.of(fault.action());
        faultyByFault.put(fault.index(), hit);
        hit.forEach(m -> world.truth.beginFault(m, world.now()));
        if (faultyMembers.mayBurn(fault.action(), hit)) {
            mayBurn.add(fault.index());
            world.truth.causeBegins(world.now());
        }
        if (fault.action() instanceof Fault.Busy) {
            // Not a disturbance: a group on busy nodes must form and stay intact like any other.
        } else if (isLasting(fault.action())) {
            world.truth.broken(world.now());
        } else {
            world.truth.disturbed(world.now());
        }
        active.add(fault.index());
        world.listeners().forEach(w -> w.faultBegan(world.now(), fault));
        apply(fault);
        if (isDeath(fault.action())) {
            // Dead members stay faulty, but a burn of a later epoch without them needs its own cause.
            causeEnds(fault);
        } else if (!isLasting(fault.action())) {
            over(fault);
        }
    }

    private void end(Fault fault) {
        switch (fault.action()) {
            case Fault.Pause pause -> thaw(pause.members());
            case Fault.Suspend suspend -> {
                impairments.end(fault.index());
                if (suspend.clockStops()) {
                    each(suspend.members(), m -> omitSuspension(m, fault.atNanos()));
                }
                thaw(suspend.members());
            }
            case Fault.Blink blink -> {
                if (on.remove(fault.index())) {
                    thaw(blink.members());
                }
            }
            case Fault.Starve starve -> each(starve.members(), m -> m.costNanos = 0);
            case Fault.Busy busy -> each(busy.members(), m -> m.busy.remove(fault.index()));
            case Fault.Drop drop -> impairments.end(fault.index());
            case Fault.Link link -> {
                impairments.end(fault.index());
                faultyMembers.linkRepaired(link);
                world.truth.linkGood(link.first(), link.second(), world.now());
            }
            case Fault.Partition partition -> impairments.end(fault.index());
            case Fault.Delay delay -> impairments.end(fault.index());
            case Fault.Clock clock -> runAt(clock.members(), 1);
            case Fault.Lie lie -> each(lie.members(), m -> m.lie.ifPresent(LyingMember::becomesHonest));
            case Fault.Application application ->
                each(application.members(), m -> {
                    world.deliver(m, new Input.ApplicationHealthy());
                    operator.applicationReady(m.index);
                });
            case Fault.OperatorDown down -> {
                operatorStreams.up();
                operator.check();
            }
            default -> {
                return;
            }
        }
        over(fault);
        if (!(fault.action() instanceof Fault.Busy)) {
            world.truth.healed(world.now());
        }
        world.listeners().forEach(w -> w.faultEnded(world.now(), fault));
    }

    /** Removes the fault from the ground truth. */
    private void over(Fault fault) {
        faultyByFault.getOrDefault(fault.index(), List.of()).forEach(m -> world.truth.endFault(m, world.now()));
        causeEnds(fault);
    }

    private void causeEnds(Fault fault) {
        if (mayBurn.remove(fault.index())) {
            world.truth.causeEnds(world.now());
        }
    }

    private void apply(Fault fault) {
        switch (fault.action()) {
            case Fault.Crash crash -> each(crash.members(), m -> die(m, false));
            case Fault.Kill kill -> each(kill.members(), m -> die(m, true));
            case Fault.Restart restart -> each(restart.members(), m -> restart(m, restart.keepState()));
            case Fault.Pause pause -> freeze(pause.members());
            case Fault.Suspend suspend -> {
                impairments.begin(fault.index(), suspend);
                freeze(suspend.members());
            }
            case Fault.Blink blink -> turn(fault);
            case Fault.Starve starve -> each(starve.members(), m -> m.costNanos = starve.costNanos());
            case Fault.Busy busy -> each(busy.members(), m -> m.busy.put(fault.index(), busy.scale()));
            case Fault.Drop drop -> turn(fault);
            case Fault.Link link -> {
                impairments.begin(fault.index(), link);
                if (faultyMembers.isBad(link)) {
                    faultyMembers.linkFailed(link);
                    world.truth.linkBad(link.first(), link.second());
                }
            }
            case Fault.Partition partition -> impairments.begin(fault.index(), partition);
            case Fault.Delay delay -> impairments.begin(fault.index(), delay);
            case Fault.Clock clock -> runAt(clock.members(), clock.rate());
            case Fault.Lie lie -> lie(fault, lie);
            case Fault.Signal signal ->
                each(
                        signal.members(),
                        m -> world.deliver(
                                m,
                                new Input.Signalled(Simulation.GROUP, Trigger.REQUESTED, "the application says so")));
            case Fault.Leave leave -> each(leave.members(), this::leave);
            case Fault.Application application ->
                each(application.members(), m -> {
                    world.deliver(m, new Input.ApplicationFailing("lifeline closed"));
                    operator.applicationFailed(m.index);
                });
            case Fault.Join join -> each(join.members(), m -> world.start(m, false));
            case Fault.OperatorDown down -> operatorStreams.down();
        }
    }

    private void turn(Fault fault) {
        switch (fault.action()) {
            case Fault.Blink blink -> {
                boolean stop = on.add(fault.index());
                if (stop) {
                    freeze(blink.members());
                } else {
                    on.remove(fault.index());
                    thaw(blink.members());
                }
                scheduleTurn(fault, stop ? blink.stoppedNanos() : blink.runningNanos());
            }
            case Fault.Drop drop -> {
                boolean lose = on.add(fault.index());
                if (lose) {
                    impairments.begin(fault.index(), drop);
                } else {
                    on.remove(fault.index());
                    impairments.end(fault.index());
                }
                if (drop.onNanos() > 0) {
                    scheduleTurn(fault, lose ? drop.onNanos() : drop.offNanos());
                }
            }
            case Fault.Lie lie -> {
                each(lie.members(), this::sendLies);
                scheduleTurn(fault, LIE_NANOS);
            }
            default -> {}
        }
    }

    private void scheduleTurn(Fault fault, long afterNanos) {
        world.events.add(world.now() + afterNanos, EventKind.FAULT, fault.index(), 0, TURN);
    }

    // ---- effects on members ----

    private void die(SimMember member, boolean hostAnswers) {
        if (member.machine.isEmpty()) {
            return;
        }
        member.refuses = hostAnswers;
        transport.processGone(member, hostAnswers);
        world.stop(member, GroundTruth.Process.DEAD);
    }

    private void restart(SimMember member, boolean keepState) {
        die(member, true);
        if (world.truth.process(member.index) != GroundTruth.Process.DEAD) {
            return;
        }
        // The restart ends the member's earlier kill or crash in the ground truth.
        active.stream().filter(i -> isDeath(scenario.faults().get(i).action())).forEach(i -> revive(i, member.index));
        member.refuses = true;
        world.start(member, keepState);
    }

    private void revive(int fault, int member) {
        List<Integer> hit = faultyByFault.getOrDefault(fault, List.of());
        if (hit.contains(member)) {
            faultyByFault.put(fault, hit.stream().filter(m -> m != member).toList());
            world.truth.endFault(member, world.now());
        }
    }

    private void freeze(List<Integer> members) {
        each(members, m -> {
            if (freezes.merge(m.index, 1, Integer::sum) == 1) {
                world.freeze(m);
            }
        });
    }

    private void thaw(List<Integer> members) {
        each(members, m -> {
            if (freezes.merge(m.index, -1, Integer::sum) == 0) {
                world.resume(m);
            }
        });
    }

    /** Takes the suspension off the member's clock, unless the member was restarted or another fault still freezes it. */
    private void omitSuspension(SimMember member, long sinceNanos) {
        if (world.truth.process(member.index) == GroundTruth.Process.FROZEN
                && freezes.getOrDefault(member.index, 0) == 1) {
            member.clock.omit(sinceNanos, world.now());
            world.rearm(member);
        }
    }

    private void runAt(List<Integer> members, double rate) {
        each(members, m -> {
            m.clock.runAt(rate, world.now());
            world.rearm(m);
        });
    }

    private void leave(SimMember member) {
        if (member.machine.isEmpty()) {
            return;
        }
        operator.podLeaves(member.index);
        world.deliver(member, new Input.Leaving("scaled down"));
        world.events.add(world.now() + LEAVE_NANOS, EventKind.GONE, member.index, 0, member.start);
    }

    /** Removes the pod of a member that left; its address stops answering. */
    void gone(SimMember member) {
        member.refuses = false;
        if (member.machine.isPresent()) {
            transport.processGone(member, true);
            world.stop(member, GroundTruth.Process.GONE);
        }
        operator.podGone(member.index);
        updateLinkFaults();
    }

    private void lie(Fault fault, Fault.Lie lie) {
        TreeSet<MemberId> about = new TreeSet<>();
        lie.about().forEach(m -> about.add(world.members.get(m).id));
        each(
                lie.members(),
                m -> m.lie = java.util.Optional.of(
                        new LyingMember(m, about, lie.accuse(), new RandomStream(seed, m.index, RandomPurpose.LIE))));
        turn(fault);
    }

    private void sendLies(SimMember liar) {
        boolean runs = world.truth.process(liar.index) == GroundTruth.Process.RUNNING;
        if (!runs || liar.machine.isEmpty() || liar.lie.isEmpty()) {
            return;
        }
        for (GroupView view : liar.machine.get().views(liar.clock.local(world.now()))) {
            for (Evidence lie : liar.lie.get().lies(view.groupEpoch())) {
                view.members().stream()
                        .map(m -> world.byId(m.member().id()))
                        .filter(to -> to != liar)
                        .forEach(to -> world.send(liar, liar.machine.get(), to, lie));
            }
        }
    }

    private void each(List<Integer> members, java.util.function.Consumer<SimMember> action) {
        members.forEach(m -> action.accept(world.members.get(m)));
    }

    private static boolean isDeath(Fault.Action action) {
        return action instanceof Fault.Crash || action instanceof Fault.Kill;
    }

    /** Returns whether the fault lasts until it is ended. */
    private static boolean isLasting(Fault.Action action) {
        return switch (action) {
            case Fault.Pause pause -> true;
            case Fault.Suspend suspend -> true;
            case Fault.Blink blink -> true;
            case Fault.Starve starve -> true;
            case Fault.Busy busy -> true;
            case Fault.Drop drop -> true;
            case Fault.Link link -> true;
            case Fault.Partition partition -> true;
            case Fault.Delay delay -> true;
            case Fault.Clock clock -> true;
            case Fault.Lie lie -> true;
            case Fault.Application application -> true;
            case Fault.OperatorDown down -> true;
            default -> false;
        };
    }
}
