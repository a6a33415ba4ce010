package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MemberAuthenticator;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.network.NetworkFaults;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.StreamLinks;
import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.NetworkSettings;
import dev.fusebox.lab.sim.watch.GroundTruth;
import java.util.List;
import java.util.Optional;

/**
 * The simulator's time, hosts and network, for a world that runs whole agents on them. Host 3 has the member id and the
 * address {@code m3}. Not thread-safe.
 */
public final class Hosts {
    private final EventQueue<EventKind> events = new EventQueue<>(EventKind.class);
    private final NetworkFaults faults = new NetworkFaults(0);
    private final World world;
    private final SimTransport transport;

    /** The process on a host. */
    public interface Agent {
        /** Handles an input from the network. */
        void receive(Input input);

        /** Returns whether streams of that member are accepted. */
        boolean knows(MemberId peer);
    }

    /** Creates that many hosts on a quiet LAN, all switched off. */
    public Hosts(int count, long seed) {
        world = new World(count, 1, seed, events, new GroundTruth(count), List.of());
        NetworkMedium medium = new NetworkMedium(events, NetworkSettings.DEFAULTS, faults, count, seed);
        transport = new SimTransport(world, medium, new StreamLinks(medium), Simulation.STREAM_CONNECT_RETRY_NANOS);
        world.connect(transport);
    }

    /** Returns the virtual time since the start. */
    public long nowNanos() {
        return events.atNanos();
    }

    /** Schedules a task. Tasks for the same time run in the order of the calls. */
    public void after(long nanos, Runnable task) {
        events.add(nowNanos() + nanos, EventKind.TASK, 0, 0, 0, task);
    }

    /** Lets that much time pass. */
    public void run(long nanos) {
        long endNanos = nowNanos() + nanos;
        after(nanos, () -> {});
        while (events.next(endNanos)) {
            if (events.kind() == EventKind.TASK) {
                ((Runnable) events.content()).run();
            } else {
                transport.dispatch();
            }
        }
    }

    /** Returns the identity that verifies the probe replies of this network. */
    public MemberAuthenticator identity(int host) {
        return world.members.get(host).identity;
    }

    /** Starts a process, in which the agent drives the member. */
    public void start(int host, Member machine, Agent agent) {
        SimMember member = world.members.get(host);
        member.machine = Optional.of(machine);
        member.agent = Optional.of(agent);
        world.truth.became(host, GroundTruth.Process.RUNNING, nowNanos());
    }

    /** Ends the process. A host that stays up resets and refuses connections; another is silent. */
    public void stop(int host, boolean hostStaysUp) {
        SimMember member = world.members.get(host);
        member.refuses = hostStaysUp;
        transport.processGone(member, hostStaysUp);
        world.stop(member, GroundTruth.Process.DEAD);
    }

    /** Freezes or resumes the process. Its kernel goes on accepting connections and data. */
    public void setFrozen(int host, boolean frozen) {
        if (frozen) {
            world.freeze(world.members.get(host));
        } else {
            world.resume(world.members.get(host));
        }
    }

    /** Drops all packets from and to the host, or ends that. */
    public void setCutOff(int host, boolean cutOff) {
        if (cutOff) {
            faults.begin(host, new Fault.Partition(List.of(List.of(), List.of(host))));
        } else {
            faults.end(host);
        }
    }

    /** Drops all packets between these hosts and the others, from now on. */
    public void split(List<Integer> side) {
        // The numbers from 0 belong to single hosts.
        faults.begin(-faults.version(), new Fault.Partition(List.of(List.of(), side)));
    }

    /** Carries out an effect on the network. */
    public void perform(int host, Effect effect) {
        SimMember member = world.members.get(host);
        member.machine.ifPresent(machine -> world.perform(member, machine, effect));
    }
}
