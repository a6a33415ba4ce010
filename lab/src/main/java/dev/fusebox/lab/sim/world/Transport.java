package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.lab.sim.engine.EventKind;
import dev.fusebox.lab.sim.network.Link;
import dev.fusebox.lab.sim.network.LinkModel;
import dev.fusebox.lab.sim.network.NetworkMedium;
import dev.fusebox.lab.sim.network.Segment;
import dev.fusebox.lab.sim.watch.GroundTruth;

/**
 * Streams between members, as hosts and their kernels see them. A connection has a number; both ends know it, or one of them has
 * forgotten it and says so. Who was killed is refused by its host; a host that vanished says nothing; the kernel of a process that
 * has no processor, or is frozen, takes everything, and what came waits.
 */
final class Transport {
    /** An agent gives up connecting after so long. */
    private static final long CONNECT_TIMEOUT_NANOS = 1_000_000_000L;

    /** A host took the connection, and its process said nothing on it for so long. */
    private static final long OPEN_TIMEOUT_NANOS = 5_000_000_000L;

    final Probes probes;
    private final World world;
    private final NetworkMedium medium;
    private final LinkModel links;
    private final long connectRetryNanos;
    private long connections;

    /**
     * Without connections.
     *
     * @param connectRetryNanos so often a request to connect is sent again
     */
    Transport(World world, NetworkMedium medium, LinkModel links, long connectRetryNanos) {
        this.connectRetryNanos = connectRetryNanos;
        this.world = world;
        this.medium = medium;
        this.links = links;
        this.probes = new Probes(world, medium, links);
    }

    // ---- what members do ----

    /** Whether there is a stream to send on. */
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

    /** A process was killed: its kernel closes what it had open. A host that vanishes closes nothing. */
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

    // ---- what arrives ----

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

    /** The kernel takes a connection at once; it becomes a stream when the process gets to it. */
    void connect(SimMember member, SimMember from, long connection) {
        if (member.machine.isPresent()) {
            medium.send(medium.link(member.index, from.index), EventKind.HOST_ACCEPTED, connection);
            world.scheduler.connect(member, new Input.StreamOpened(from.id), connection);
        } else if (world.truth.process(member.index) == GroundTruth.Process.DEAD) {
            refuse(member, from, connection);
        }
    }

    /** The process gets to a connection that its kernel took; whether that is a new stream. */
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

    /** A positive number asks again for that connection, a negative one gives it up. */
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

    void resendSegment(SimMember from, SimMember to, Segment segment) {
        links.send(medium.link(from.index, to.index), segment);
    }

    private void request(Link link, SimMember from, SimMember to, long connection) {
        medium.send(link, EventKind.CONNECT, connection);
        world.events.add(world.now() + connectRetryNanos, EventKind.CONNECT_RETRY, from.index, to.index, connection);
    }

    /** Nobody is there to take anything; a host that is up says so. */
    private boolean isHostDown(SimMember member) {
        return member.machine.isEmpty() && !member.refuses;
    }

    private void refuse(SimMember member, SimMember other, long connection) {
        if (member.machine.isPresent() || member.refuses) {
            medium.send(medium.link(member.index, other.index), EventKind.RESET, connection);
        }
    }
}
