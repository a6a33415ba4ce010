package dev.fusebox.agent.wire;

import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * The port that {@code fusebox-run} holds open while its command runs: the one after its agent's peer port. It tells
 * observers that only the agent is gone.
 */
public final class SupervisorPort {
    /** A group with a shorter unresponsive timeout does not wait long enough for the kubelet to restart an agent. */
    private static final int MIN_UNRESPONSIVE_TIMEOUT_MILLISECONDS = 10_000;

    private static final int MAX_PORT = 65_535;

    private SupervisorPort() {}

    /** Returns the address of the member's supervisor port; empty if the roster's group uses none. */
    public static Optional<InetSocketAddress> of(Roster roster, RosterMember member) {
        if (roster.detection().unresponsiveTimeoutMilliseconds() < MIN_UNRESPONSIVE_TIMEOUT_MILLISECONDS) {
            return Optional.empty();
        }
        return PeerAddress.parse(member.address())
                .map(PeerAddress::socket)
                .filter(peer -> peer.getPort() < MAX_PORT)
                .map(peer -> new InetSocketAddress(peer.getAddress(), peer.getPort() + 1));
    }
}
