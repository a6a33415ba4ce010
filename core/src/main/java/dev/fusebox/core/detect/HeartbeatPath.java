package dev.fusebox.core.detect;

import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Heartbeat, the failure detector without timeouts (Aguilera, Chen, Toueg: Heartbeat: a timeout-free failure detector
 * for quiescent reliable communication, WDAG 1997, section 5; general networks: TCS 220, 1999). Each round a member
 * sends its neighbours a heartbeat with only itself on the path. The receiver raises the counter of each member on the
 * path, since each was alive when it sent the heartbeat. Then the heartbeat, with the receiver added, goes on to the
 * neighbours that are not on its path.
 *
 * <p>A link that fails is bridged by every other path. With k neighbours this costs up to k^L messages per round and
 * member at a path length of L, which is therefore limited.
 *
 * @param maxLength maximum number of members on a path; 1 disables forwarding
 */
public record HeartbeatPath(MemberId self, int maxLength) implements CounterExchange {
    /** The path length that groups use: the sender and one forwarder. */
    public static final int PATH_LENGTH = 2;

    @Override
    public List<Send> round(Group group, RandomGenerator random) {
        return sends(new PathHeartbeat(List.of(self)), group);
    }

    @Override
    public Heard receive(MemberId from, Payload payload, Group group) {
        if (!(payload instanceof PathHeartbeat heartbeat)) {
            return Heard.dropped(Fault.STALE);
        }
        List<MemberId> path = heartbeat.path();
        if (path.size() > maxLength || path.contains(self)) {
            return Heard.dropped(Fault.OUT_OF_RANGE);
        }
        if (!path.getLast().equals(from) || !path.stream().allMatch(group::contains)) {
            return Heard.dropped(Fault.STRANGER);
        }
        List<Send> onwards = path.size() == maxLength ? List.of() : sends(heartbeat.through(self), group);
        return new Heard(path, onwards, Set.of());
    }

    private static List<Send> sends(PathHeartbeat heartbeat, Group group) {
        return group.reachable().stream()
                .filter(to -> !heartbeat.path().contains(to))
                .map(to -> new Send(to, heartbeat))
                .toList();
    }
}
