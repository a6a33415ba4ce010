package dev.fusebox.load.faults;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.agents.SwarmGroup;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A FailureGroup with its pods and agents. Its spec lets the operator evict a failed pod without any wait. */
final class Job {
    static final int SIZE = Testbed.LAYOUT.groupSize();
    private static final Map<String, Object> REMEDIATION = Map.of(
            "mode", "Enforce",
            "podAction", "Evict",
            "maxActions", 1_000,
            "patienceSeconds", 0,
            "minIntervalSeconds", 0,
            "stormCooldownSeconds", 0);

    private final Testbed bed;
    private final int number;
    private final String key;
    private final List<Member> members = new ArrayList<>();
    private final SwarmGroup agents;
    private int failures;

    /** Creates the objects and starts the agents. With {@code minMembers} of {@link #SIZE}, the size is fixed. */
    Job(Testbed bed, int number, int minMembers) {
        this.bed = bed;
        this.number = number;
        this.key = Testbed.LAYOUT.key(number);
        for (int member = 0; member < SIZE; member++) {
            members.add(bed.population.pod(number, member));
        }
        bed.population.group(number, Map.of("minMembers", minMembers, "remediation", REMEDIATION));
        bed.swarm.add(key, members, 0);
        agents = bed.swarm.group(key);
    }

    String key() {
        return key;
    }

    SwarmGroup agents() {
        return agents;
    }

    /** Returns whether all members are intact, and the status says so. */
    boolean isWhole() {
        return isIntact(SIZE);
    }

    private boolean isIntact(int size) {
        return agents.isIntact(size)
                && bed.statuses.intact(key, size)
                && bed.statuses.epoch(key) == agents.intactEpoch();
    }

    /** Burns the fuse, with all members staying. Returns the condition that they are intact in a later epoch. */
    BooleanSupplier burn() {
        long epoch = agents.intactEpoch();
        bed.swarm.burn(key, failures++ % SIZE, (burnt, nanos) -> {});
        return () -> agents.intactEpoch() > epoch && isWhole();
    }

    /**
     * Silences a member whose pod stays ready, which allows no repair. Returns the condition that the others are intact
     * without it.
     */
    BooleanSupplier partition() {
        agents.lose(List.of(members.getLast()));
        return () -> isIntact(SIZE - 1);
    }

    /**
     * Silences a member and marks its pod as not ready. Returns the condition that the pod was evicted and its
     * replacement has joined. Polling that condition creates the replacement, as the pod's controller would.
     */
    BooleanSupplier breakPod() {
        int index = failures++ % SIZE;
        Member broken = members.get(index);
        bed.pods.allowEnd(broken);
        agents.lose(List.of(broken));
        bed.population.markUnready(broken);
        return () -> {
            if (members.contains(broken) && bed.pods.hasEnded(broken)) {
                agents.end(broken);
                bed.population.remove(broken);
                members.set(index, bed.population.pod(number, index));
                bed.swarm.add(key, List.of(members.get(index)), 0);
            }
            return !members.contains(broken) && isWhole();
        };
    }

    /** Returns the epochs that the operator ended or called burnt, although no member burnt them. */
    Set<GroupEpoch> falseBurns() {
        Set<GroupEpoch> ended = new HashSet<>(agents.takenAway());
        ended.addAll(bed.statuses.burnt(key));
        ended.removeAll(agents.burnt());
        return ended;
    }

    void remove() {
        bed.population.removeGroup(number);
        for (Member member : members) {
            agents.end(member);
            bed.pods.allowEnd(member);
            bed.population.remove(member);
        }
    }
}
