package dev.fusebox.agent.peer;

import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.agent.wire.SupervisorPort;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The addresses of the members of all rosters, read again only when a roster changes. On the loop's thread. */
public final class MemberAddresses implements Predicate<InetAddress> {
    private final Supplier<List<Roster>> rosters;
    private List<Roster> seen = List.of();
    private Set<InetAddress> hosts = Set.of();
    private Map<InetSocketAddress, InetSocketAddress> supervisorByPeer = Map.of();

    public MemberAddresses(Supplier<List<Roster>> rosters) {
        this.rosters = rosters;
    }

    @Override
    public boolean test(InetAddress address) {
        refresh();
        return hosts.contains(address);
    }

    /** Returns the supervisor port beside that peer port, if one of the member's groups uses it. */
    Optional<InetSocketAddress> supervisorPort(InetSocketAddress peer) {
        refresh();
        return Optional.ofNullable(supervisorByPeer.get(peer));
    }

    private void refresh() {
        List<Roster> now = rosters.get();
        if (now.equals(seen)) {
            return;
        }
        Set<InetSocketAddress> peers = new HashSet<>();
        Map<InetSocketAddress, InetSocketAddress> supervisors = new HashMap<>();
        for (Roster roster : now) {
            for (RosterMember member : roster.members()) {
                PeerAddress.parse(member.address()).map(PeerAddress::socket).ifPresent(peer -> {
                    peers.add(peer);
                    SupervisorPort.of(roster, member).ifPresent(port -> supervisors.put(peer, port));
                });
            }
        }
        // Agents on one host may have consecutive ports.
        supervisors.values().removeIf(peers::contains);
        seen = now;
        hosts = peers.stream().map(InetSocketAddress::getAddress).collect(Collectors.toSet());
        supervisorByPeer = supervisors;
    }
}
