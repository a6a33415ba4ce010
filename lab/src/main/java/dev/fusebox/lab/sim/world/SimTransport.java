package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.engine.EventQueue;
import dev.fusebox.lab.sim.network.Link;
import dev.fusebox.lab.sim.network.LinkModel;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.ProbePacket;
import dev.fusebox.lab.sim.watch.GroundTruth;

/**
 * Simulates the streams between members at the kernel level. Each connection has a number; an end that does not know
 * the number answers with a reset. The host of a killed process refuses connections, and a vanished host is silent. The
 * kernel of a starved or frozen process accepts everything and queues it.
 */
final class SimTransport {
    /** The agent's connect timeout. */
    private static final long CONNECT_TIMEOUT_NANOS = 1_000_000_000L;

    /** How long an agent waits for the peer's process after the host has accepted the connection. */
    private static final long OPEN_TIMEOUT_NANOS = 5_000_000_000L;

    final SimProbes probes;
    private final World world;
    private final NetworkMedium medium;
    private final LinkModel links;
    private final long connectRetryNanos;
    private long connections;

    /**
     * Creates a transport without connections.
     *
     * @param connectRetryNanos the interval at which a connection request is repeated
     */
    SimTransport(World world, NetworkMedium medium, LinkModel links, long connectRetryNanos) {
        this.connectRetryNanos = connectRetryNanos;
        this.world = world;
        this.medium = medium;
        this.links = links;
        this.probes = new SimProbes(world, medium, links);
    }

    // ---- actions of members ----

    /** Sends a message. Returns false if there is no stream. */
    boolean send(SimMember from, SimMember to, Message message) {
        Link link = medium.link(from.index, to.index);
        if (link.connection() == Link.NONE) {
            return false;
        }
        links.send(link, message);
        return true;
    }

    void dial(SimMember from, SimMember to) {
        Link link = medium.link(from.index, to.index);
        long connection = ++connections;
        link.dial(connection, world.now());
        world.events.add(
                world.now() + CONNECT_TIMEOUT_NANOS, EventKind.CONNECT_RETRY, from.index, to.index, -connection);
        request(link, from, to, connection);
    }

    void drop(SimMember from, SimMember peer) {
        Link link = medium.link(from.index, peer.index);
        if (link.connection() != Link.NONE) {
            medium.send(link, EventKind.RESET, link.connection());
        }
        link.close();
    }

    /** Closes the connections of a dead process. The peers get a reset only if the host still answers. */
    void processGone(SimMember member, boolean hostAnswers) {
        if (hostAnswers) {
            probes.processGone(member);
        }
        for (Link link : medium.linksFrom(member.index)) {
            if (hostAnswers && link.connection() != Link.NONE) {
                medium.send(link, EventKind.RESET, link.connection());
            }
            link.close();
        }
    }

    // ---- network events ----

    /** Handles the current event, which belongs to the network or to a process's scheduler. */
    void dispatch() {
        EventQueue<EventKind> events = world.events;
        SimMember target = world.members.get(events.target());
        SimMember other = world.members.get(events.other());
        long number = events.number();
        switch (events.kind()) {
            case TIMER -> world.scheduler.timer(target, number);
            case WAKE -> world.scheduler.woken(target, number);
            case MESSAGE -> message(target, other, number, (Message) events.content());
            case RETRANSMISSION -> retransmission(target, other, number);
            case CONNECT -> connect(target, other, number);
            case CONNECTED -> connected(target, other, number);
            case CONNECT_RETRY -> retryConnect(target, other, number);
            case RESET -> reset(target, other, number);
            case HOST_ACCEPTED -> hostAccepted(target, other, number);
            case PROBE_CONNECT -> probes.connecting(target, other, number);
            case PROBE_ACCEPTED -> probes.accepted(target, other, number);
            case PROBE_SETTLED -> probes.settled(target, other, number);
            case PROBE -> probes.asked(target, other, number, events.content());
            case PROBE_ANSWER -> probes.answered(target, other, number, (Message.ProbeReply) events.content());
            case PROBE_REFUSED -> probes.refused(target, other, number);
            case PROBE_RETRY -> probes.retry(target, other, number);
            case SEGMENT_RETRY -> resendSegment(target, other, (ProbePacket) events.content());
            default -> throw new IllegalStateException("not an event of the network: " + events.kind());
        }
    }

    void message(SimMember member, SimMember from, long connection, Message message) {
        if (isHostDown(member)) {
            return;
        }
        if (medium.link(member.index, from.index).connection() != connection) {
            refuse(member, from, connection);
            return;
        }
        world.deliver(member, new Input.Received(from.id, message));
    }

    void retransmission(SimMember from, SimMember to, long connection) {
        links.retransmit(medium.link(from.index, to.index), connection);
    }

    /** Accepts a connection in the kernel at once. The connection becomes a stream when the process handles it. */
    void connect(SimMember member, SimMember from, long connection) {
        if (member.machine.isPresent()) {
            medium.send(medium.link(member.index, from.index), EventKind.HOST_ACCEPTED, connection);
            world.scheduler.connect(member, new Input.StreamOpened(from.id), connection);
        } else if (world.truth.process(member.index) == GroundTruth.Process.DEAD) {
            refuse(member, from, connection);
        }
    }

    /** Lets the process handle a connection that its kernel accepted. Returns whether this opens a new stream. */
    boolean accept(SimMember member, MemberId from, long connection) {
        SimMember other = world.byId(from);
        if (!member.knows(from)) {
            refuse(member, other, connection);
            return false;
        }
        Link back = medium.link(member.index, other.index);
        boolean isNew = back.connection() != connection;
        if (isNew) {
            back.open(connection);
        }
        medium.send(back, EventKind.CONNECTED, connection);
        return isNew;
    }

    void hostAccepted(SimMember member, SimMember peer, long connection) {
        Link link = medium.link(member.index, peer.index);
        if (link.dialling() == connection) {
            link.hostAccepted = true;
        }
    }

    void connected(SimMember member, SimMember peer, long connection) {
        Link link = medium.link(member.index, peer.index);
        if (isHostDown(member) || link.connection() == connection) {
            return;
        }
        if (link.dialling() != connection) {
            refuse(member, peer, connection);
            return;
        }
        link.open(connection);
        world.deliver(member, new Input.StreamOpened(peer.id));
    }

    /** Handles a dial timer: a positive number repeats the connection request, a negative one times it out. */
    void retryConnect(SimMember member, SimMember peer, long number) {
        Link link = medium.link(member.index, peer.index);
        if (link.dialling() != Math.abs(number)) {
            return;
        }
        if (number > 0) {
            request(link, member, peer, number);
        } else if (link.hostAccepted && world.now() < link.dialledNanos() + OPEN_TIMEOUT_NANOS) {
            long atNanos = link.dialledNanos() + OPEN_TIMEOUT_NANOS;
            world.events.add(atNanos, EventKind.CONNECT_RETRY, member.index, peer.index, number);
        } else {
            link.close();
            world.deliver(member, new Input.StreamClosed(peer.id));
        }
    }

    void reset(SimMember member, SimMember by, long connection) {
        Link link = medium.link(member.index, by.index);
        if (link.connection() == connection || link.dialling() == connection) {
            link.close();
            world.deliver(member, new Input.StreamClosed(by.id));
        }
    }

    void resendSegment(SimMember from, SimMember to, ProbePacket segment) {
        links.send(medium.link(from.index, to.index), segment);
    }

    private void request(Link link, SimMember from, SimMember to, long connection) {
        medium.send(link, EventKind.CONNECT, connection);
        world.events.add(world.now() + connectRetryNanos, EventKind.CONNECT_RETRY, from.index, to.index, connection);
    }

    /** Returns whether neither the process nor its host answers. */
    private boolean isHostDown(SimMember member) {
        return member.machine.isEmpty() && !member.refuses;
    }

    private void refuse(SimMember member, SimMember other, long connection) {
        if (member.machine.isPresent() || member.refuses) {
            medium.send(medium.link(member.index, other.index), EventKind.RESET, connection);
        }
    }
}
