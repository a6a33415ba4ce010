package dev.fusebox.lab.sim.world;

import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Member;
import dev.fusebox.core.member.MemberAuthenticator;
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

/** One member as a process on a host: its state machine, clock, disk and input queue. */
final class SimMember {
    /** The capacity of the input queue, which models the socket buffers. */
    static final int MAX_WAITING = 16_384;

    /** No deadline is scheduled. */
    static final long NO_TIMER = Long.MAX_VALUE;

    final int index;
    final MemberId id;
    final MemberAuthenticator identity;
    final RandomStream random;
    final LocalClock clock;
    final ArrayDeque<QueuedInput> waiting = new ArrayDeque<>();
    final Map<Long, SimProbes.Call> calls = new LinkedHashMap<>();
    final Map<Long, SimProbes.PendingProbe> asked = new HashMap<>();

    /** The call numbers of this member's pending probe queries. */
    final Map<SimProbes.Question, Long> questions = new HashMap<>();

    final Set<MemberId> rosterMembers = new HashSet<>();

    /** The scale of the CPU waits, by the index of each active busy fault. */
    final Map<Integer, Double> busy = new HashMap<>();

    PersistedState disk = PersistedState.NONE;
    Optional<Member> machine = Optional.empty();
    Optional<LyingMember> lie = Optional.empty();

    /** The agent that drives the machine and its timers, if the simulator does not. */
    Optional<Hosts.Agent> agent = Optional.empty();

    long start;
    long timerAtNanos = NO_TIMER;
    long nextCall;
    long costNanos;
    long busyUntilNanos;
    long wokeAtNanos = -1;

    /** Whether the process is waiting for the CPU. */
    boolean wakes;

    /** Whether the current CPU wait is longer than peers have to tolerate. */
    boolean starved;

    /** The number of inputs to process before deadlines are checked, and the arrival time of the first one. */
    int batch;

    long batchSinceNanos;
    long droppedInputs;

    /** Whether the host is up and refuses connections while the process is down. */
    boolean refuses;

    /**
     * An input that the process has not handled yet.
     *
     * @param connection the connection that this input turns into a stream; {@link Link#NONE} for other inputs
     * @param sinceNanos the arrival time
     */
    record QueuedInput(Input input, long connection, long sinceNanos) {}

    SimMember(int index, MemberId id, MemberAuthenticator identity, RandomStream random, LocalClock clock) {
        this.index = index;
        this.id = id;
        this.identity = identity;
        this.random = random;
        this.clock = clock;
    }

    /** Returns whether the other member is in this member's roster. The transport refuses streams from non-members. */
    boolean knows(MemberId other) {
        return agent.isPresent() ? agent.get().knows(other) : rosterMembers.contains(other);
    }

    void learns(Roster roster) {
        rosterMembers.clear();
        roster.members().stream().map(RosterMember::id).forEach(rosterMembers::add);
    }

    /** Ends the process and clears its in-memory state. */
    void end() {
        agent = Optional.empty();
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
