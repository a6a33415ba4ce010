package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Identity;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.lab.sim.engine.LocalClock;
import dev.fusebox.lab.sim.engine.RandomStream;
import dev.fusebox.lab.sim.network.Link;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One member as a process on a host: its machine, its clock, its disk, and what waits for it. */
final class SimMember {
    /** What waits at a process that cannot take it: so much do its sockets hold. */
    static final int MAX_WAITING = 16_384;

    /** No deadline is scheduled. */
    static final long NO_TIMER = Long.MAX_VALUE;

    final int index;
    final MemberId id;
    final Identity identity;
    final RandomStream random;
    final LocalClock clock;
    final ArrayDeque<QueuedInput> waiting = new ArrayDeque<>();
    final Map<Long, Probes.Call> calls = new LinkedHashMap<>();
    final Map<Long, Probes.PendingProbe> asked = new HashMap<>();

    /** Calls of its questions that wait, by subject. */
    final Map<Integer, Long> questions = new HashMap<>();

    final Set<MemberId> rosterMembers = new HashSet<>();

    /** How busy its node is, by the fault that makes it so. */
    final Map<Integer, Double> busy = new HashMap<>();

    PersistedState disk = PersistedState.NONE;
    Optional<Member> machine = Optional.empty();
    Optional<LyingMember> lie = Optional.empty();
    long start;
    long timerAtNanos = NO_TIMER;
    long nextCall;
    long costNanos;
    long busyUntilNanos;
    long wokeAtNanos = -1;

    /** Whether its process has asked for a processor. */
    boolean wakes;

    /** Whether it has waited for a processor longer than anybody may bear with. */
    boolean starved;

    /** So much of what waits is taken before it looks at its deadlines, and since when the first of it waited. */
    int batch;

    long batchSinceNanos;
    long droppedInputs;

    /** Its host is up, and refuses what comes for a process that is not. */
    boolean refuses;

    /**
     * What the process has not taken yet.
     *
     * @param connection the one that becomes a stream by it; {@link Link#NONE} of any other input
     * @param sinceNanos when it came
     */
    record QueuedInput(Input input, long connection, long sinceNanos) {}

    SimMember(int index, MemberId id, Identity identity, RandomStream random, LocalClock clock) {
        this.index = index;
        this.id = id;
        this.identity = identity;
        this.random = random;
        this.clock = clock;
    }

    /** Whether that member stands in one of its rosters; a transport refuses streams of others. */
    boolean knows(MemberId other) {
        return rosterMembers.contains(other);
    }

    void learns(Roster roster) {
        rosterMembers.clear();
        roster.members().stream().map(RosterMember::id).forEach(rosterMembers::add);
    }

    /** Its process ended: what was in its memory is lost. */
    void end() {
        machine = Optional.empty();
        waiting.clear();
        calls.clear();
        asked.clear();
        questions.clear();
        rosterMembers.clear();
        timerAtNanos = NO_TIMER;
        wakes = false;
        batch = 0;
        start++;
    }
}
