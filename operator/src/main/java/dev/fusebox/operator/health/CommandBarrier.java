package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.SupervisorReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets an epoch begin only when each member's {@code fusebox-run} waits for it, and no command of an earlier epoch can
 * still run. It needs nothing but the agents' reports and the pods, so a new leader continues it. Pods without a
 * supervisor pass at once. Not thread-safe; time is an argument.
 */
final class CommandBarrier {
    /**
     * After this long, a pod whose supervisor does not wait no longer holds up the others: its image may never arrive,
     * or its script may never call {@code fusebox-run}.
     */
    private static final long START_NANOS = 300_000_000_000L;

    private static final long NANOS_PER_MILLISECOND = 1_000_000L;

    private final String group;
    private final AgentStates agentStates;
    private final RunningCommands commands;
    private final Map<String, Long> expectedSinceNanos = new HashMap<>();
    /** When this leader took over an epoch, of which it may not know all pods; empty once it has begun one itself. */
    private Optional<Long> takeoverNanos;

    /** Whether this leader has restored the epoch's roster, which leaves out the pods that it does not know. */
    private boolean rosterRestored;

    private Map<String, Long> suspectedSinceNanos = Map.of();
    /**
     * Half of the detection timeout before the burn; empty until then. No fence time begins earlier, because a silent
     * member may have heard the burn, and then uses its whole grace.
     */
    private Optional<Long> earliestFenceNanos = Optional.empty();

    private RunningCommands.Now now;
    private long fenceNanos;
    private long longestGraceNanos;

    CommandBarrier(String group, long storedEpoch, AgentStates agentStates, long nowNanos) {
        this.group = group;
        this.agentStates = agentStates;
        this.commands = new RunningCommands(agentStates);
        this.takeoverNanos = storedEpoch == 0 ? Optional.empty() : Optional.of(nowNanos);
        this.now = new RunningCommands.Now(group, 0, Set.of(), 0, nowNanos, Instant.EPOCH);
    }

    /**
     * Learns which commands run.
     *
     * @param members the members of the current epoch; empty if it is over
     */
    void update(GroupPods pods, long epoch, Set<String> members, long nowNanos, Instant wall) {
        expectedSinceNanos.keySet().retainAll(pods.byUid().keySet());
        for (PodFact pod : pods.all()) {
            agentStates.supervisors(pod.uid()).of(group).forEach(this::lengthenFence);
            if (isExpected(pod)) {
                expectedSinceNanos.putIfAbsent(pod.uid(), nowNanos);
            } else {
                expectedSinceNanos.remove(pod.uid());
            }
        }
        if (!members.isEmpty()) {
            restartTakeoverFence(nowNanos);
            rosterRestored = true;
        }
        now = new RunningCommands.Now(group, epoch, members, fenceNanos, nowNanos, wall);
        commands.update(pods.byUid(), now);
    }

    void burnt(long nowNanos) {
        restartTakeoverFence(nowNanos);
        earliestFenceNanos = Optional.of(nowNanos - (fenceNanos - longestGraceNanos) / 2);
    }

    /** Records that another leader's epoch is given up. Its members are unknown, and one may have started a command. */
    void givenUpAtTakeover(long nowNanos) {
        takeoverNanos = Optional.of(nowNanos);
    }

    /** Records the epoch's suspicions. The fence time of an unreachable member began when it was first suspected. */
    void suspected(List<Suspicion> suspicions, long nowNanos) {
        Map<String, Long> before = suspectedSinceNanos;
        suspectedSinceNanos = new HashMap<>();
        for (Suspicion suspicion : suspicions) {
            long sinceNanos = before.getOrDefault(suspicion.uid(), nowNanos);
            suspectedSinceNanos.put(suspicion.uid(), sinceNanos);
            if (suspicion.verdict().equals(Suspicion.UNREACHABLE)) {
                earliestFenceNanos.ifPresent(
                        limit -> commands.silentSince(suspicion.uid(), Math.max(sinceNanos, limit)));
            }
        }
    }

    void fenced(String uid) {
        commands.fenced(uid);
    }

    /** Records that an epoch begins with these members, and returns the longest grace among them in milliseconds. */
    int begins(Collection<PodFact> members) {
        takeoverNanos = Optional.empty();
        earliestFenceNanos = Optional.empty();
        suspectedSinceNanos = Map.of();
        fenceNanos = 0;
        longestGraceNanos = 0;
        return longestGraceMilliseconds(members);
    }

    /** Returns the longest grace that the supervisors of these pods report. */
    int longestGraceMilliseconds(Collection<PodFact> members) {
        return members.stream()
                .flatMap(pod -> agentStates.supervisors(pod.uid()).of(group))
                .mapToInt(SupervisorReport::getGraceMilliseconds)
                .max()
                .orElse(0);
    }

    /** Returns whether the pod may be a member of the next epoch. */
    boolean admits(PodFact pod) {
        if (isExpected(pod)) {
            return isOverdue(pod) && pod.command().running() && supervisor(pod) != Supervisor.PAUSED;
        }
        return supervisor(pod) != Supervisor.RUNNING;
    }

    /** Returns whether any of these members may have started a command. */
    boolean tracksAnyOf(Set<String> members) {
        return members.stream().anyMatch(commands::contains);
    }

    /** Returns whether any of these members has lost its supervisor since it was admitted, as in a restart. */
    boolean expectsAnyOf(List<String> members, GroupPods pods) {
        return members.stream()
                .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                .anyMatch(pod -> isExpected(pod) && !admits(pod));
    }

    /** Returns whether the pod's supervisor waits for an epoch. */
    boolean isWaiting(PodFact pod) {
        return supervisor(pod) == Supervisor.WAITING;
    }

    /**
     * Returns the pods that the next epoch waits for.
     *
     * @param eligible the pods that could be members, as far as their agents are concerned
     */
    List<AwaitedPod> awaited(List<PodFact> eligible, int minMembers) {
        List<PodFact> admitted = eligible.stream().filter(this::admits).toList();
        List<AwaitedPod> awaited = new ArrayList<>(commands.awaited(PodUids.uids(admitted), now));
        for (PodFact pod : eligible) {
            boolean named = awaited.stream().anyMatch(other -> other.name().equals(pod.name()));
            if (isExpected(pod) && !admits(pod) && !named && (!isOverdue(pod) || admitted.size() < minMembers)) {
                awaited.add(new AwaitedPod(pod.name(), whyNotWaiting(pod)));
            }
        }
        if (takeoverNanos.filter(since -> now.nanos() - since < fenceNanos).isPresent()) {
            awaited.add(new AwaitedPod("any pod that only the operator's last leader knew", AwaitedPod.Reason.FENCED));
        }
        return awaited;
    }

    /** The lease of an unknown pod is renewed until the fuse burns, or the other members stop talking to it. */
    private void restartTakeoverFence(long nowNanos) {
        if (!rosterRestored) {
            takeoverNanos = takeoverNanos.map(since -> nowNanos);
        }
    }

    private AwaitedPod.Reason whyNotWaiting(PodFact pod) {
        if (supervisor(pod) == Supervisor.PAUSED) {
            return AwaitedPod.Reason.PAUSED;
        }
        return pod.command().running() ? AwaitedPod.Reason.NOT_REPORTED : AwaitedPod.Reason.NOT_STARTED;
    }

    /** Returns whether a supervisor of the pod will ask for an epoch, although none does now and no command runs. */
    private boolean isExpected(PodFact pod) {
        return switch (supervisor(pod)) {
            case EXPECTED, PAUSED -> true;
            case ENDED -> pod.command().supervised();
            case RUNNING, WAITING, NONE -> false;
        };
    }

    private boolean isOverdue(PodFact pod) {
        return now.nanos() - expectedSinceNanos.getOrDefault(pod.uid(), now.nanos()) >= START_NANOS;
    }

    private void lengthenFence(SupervisorReport report) {
        longestGraceNanos = Math.max(longestGraceNanos, report.getGraceMilliseconds() * NANOS_PER_MILLISECOND);
        fenceNanos = Math.max(
                Math.max(fenceNanos, longestGraceNanos), report.getFenceMilliseconds() * NANOS_PER_MILLISECOND);
    }

    private Supervisor supervisor(PodFact pod) {
        return agentStates.supervisors(pod.uid()).state(pod, group);
    }
}
