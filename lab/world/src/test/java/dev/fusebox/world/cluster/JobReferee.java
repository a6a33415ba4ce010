package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Judges the commands of a job by what really happened, never by what agents or operator report. A command runs from
 * its start until its last process has ended or got SIGKILL.
 */
public final class JobReferee {
    /** How long a woken command may run, if its agent can ask the other members. */
    private static final double WAKING_SECONDS = 1.5;

    /** The same if it reaches none. */
    private static final double WAKING_ALONE_SECONDS = 7;

    /** The end of a supervisor this shortly before the first roster of an epoch cannot have reached the operator. */
    private static final double IN_FLIGHT_SECONDS = 1;

    private static final double RECHECK_SECONDS = 0.05;
    private static final double ALWAYS = Double.POSITIVE_INFINITY;

    private final World world;
    private final SimJob job;

    private final List<String> violations = new ArrayList<>();
    private final Map<String, Double> waitedUntil = new HashMap<>();
    private final Map<SimPod, Double> frozenUntil = new HashMap<>();
    private final Map<Long, Double> epochBegunAt = new HashMap<>();
    private long latestEpoch;
    private final NavigableMap<Long, Ranks> ranksByEpoch = new TreeMap<>();
    private final Set<SimCommand> excused = new HashSet<>();
    private final List<CommandAlone> aside = new ArrayList<>();

    JobReferee(World world, SimJob job) {
        this.world = world;
        this.job = job;
    }

    /** Returns the broken invariants so far. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the latest epoch in which a command has started. */
    public long latestEpoch() {
        return latestEpoch;
    }

    /** Returns whether commands have overlapped because Kubernetes replaced the pods of a silent job. */
    public boolean metKnownLimit() {
        return !excused.isEmpty();
    }

    void setWaiting(SimPod pod, boolean now) {
        setUntil(waitedUntil, pod.name, now);
    }

    void setFrozen(SimPod pod, boolean now) {
        setUntil(frozenUntil, pod, now);
    }

    private <K> void setUntil(Map<K, Double> until, K key, boolean holds) {
        if (holds) {
            until.put(key, ALWAYS);
        } else {
            until.computeIfPresent(key, (same, before) -> Math.min(before, world.now()));
        }
    }

    /** Returns whether the operator has sent a roster of that epoch. */
    public boolean hasBegun(long epoch) {
        return epochBegunAt.containsKey(epoch);
    }

    void onRoster(long epoch) {
        epochBegunAt.putIfAbsent(epoch, world.now());
    }

    void onStart(SimCommand command) {
        Ranks ranks = command.ranks;
        latestEpoch = Math.max(latestEpoch, ranks.epoch());
        ranksByEpoch.putIfAbsent(ranks.epoch(), ranks);
        if (ranks.members().size() < job.settings.minMembers()) {
            violation("below minMembers: " + command + " starts with " + ranks.members());
        }
        double begunAt = epochBegunAt.getOrDefault(ranks.epoch(), ALWAYS);
        for (String founder : ranks.members()) {
            if (waitedUntil.getOrDefault(founder, -ALWAYS) < begunAt - IN_FLIGHT_SECONDS) {
                violation("not awaited: " + command + " starts, but no supervisor of " + founder + " waited for it");
            }
        }
        checkPredecessors(command.pod, runningAside());
        for (SimCommand other : job.commands) {
            if (other.ranks.epoch() != ranks.epoch()) {
                checkOverlap("two epochs", command, other, false);
            } else if (other.rank() == command.rank()) {
                checkOverlap("one rank twice", command, other, false);
            }
        }
    }

    void onStartAside(CommandAlone command) {
        checkPredecessors(
                command.pod(),
                Stream.concat(runningAside(), job.commands.stream().map(other -> other.pod)));
        aside.add(command);
    }

    private Stream<SimPod> runningAside() {
        aside.removeIf(CommandAlone::hasExited);
        return aside.stream().map(CommandAlone::pod);
    }

    /**
     * Without an epoch, a pod's index is its rank. An overlap with a pod that Kubernetes alone has removed is
     * Kubernetes' own.
     */
    private void checkPredecessors(SimPod pod, Stream<SimPod> running) {
        running.filter(old ->
                        old != pod && old.removedByOperator && old.index() == pod.index() && !isFrozenOrWaking(old))
                .forEach(old -> violation("one rank twice without an epoch: " + pod + " starts beside " + old));
    }

    /** A command saves on SIGTERM, and must not write over the checkpoints of a later epoch. */
    void onSigterm(SimCommand command) {
        if (command.ranks.epoch() < latestEpoch && !excuse(command)) {
            violation("stale save: " + command + " gets SIGTERM after epoch " + latestEpoch + " has started");
        }
    }

    /** Follows two commands that run at once for as long as one of them is frozen or has just woken. */
    private void checkOverlap(String what, SimCommand first, SimCommand second, boolean wasAlone) {
        SimPod frozen = wokeAt(first.pod) > wokeAt(second.pod) ? first.pod : second.pod;
        double awake = world.now() - wokeAt(frozen);
        boolean alone = wasAlone || (awake > 0 && !frozen.isReachable());
        if (awake > (alone ? WAKING_ALONE_SECONDS : WAKING_SECONDS)) {
            if (!excuse(second)) {
                violation(what + ": " + first + " runs beside " + second);
            }
            return;
        }
        world.after(RECHECK_SECONDS, () -> {
            if (job.commands.contains(first) && job.commands.contains(second)) {
                checkOverlap(what, first, second, alone);
            }
        });
    }

    boolean isFrozenOrWaking(SimPod pod) {
        return world.now() - wokeAt(pod) <= WAKING_ALONE_SECONDS;
    }

    /** An overlap is Kubernetes' own if it has replaced a pod of a job that is silent as a whole. */
    private boolean excuse(SimCommand old) {
        boolean hasSuccessor = !old.ranks
                .members()
                .containsAll(ranksByEpoch.lastEntry().getValue().members());
        if (!old.pod.isLive()
                && !old.pod.removedByOperator
                && hasSuccessor
                && wentSilentAsAWhole(old.ranks)
                && excused.add(old)) {
            world.log("a known limit excuses " + old);
        }
        return excused.contains(old);
    }

    boolean wentSilentAsAWhole() {
        return ranksByEpoch.values().stream()
                .anyMatch(ranks -> wentSilentAsAWhole(ranks)
                        && !job.unfinished(ranks).stream().allMatch(SimPod::isReplaceable));
    }

    /** Returns whether no working rank reaches the operator, or has done so since it was told of the epoch's end. */
    private boolean wentSilentAsAWhole(Ranks ranks) {
        return job.unfinished(ranks).stream()
                .noneMatch(pod -> pod.reachesOperator() || world.referee.notices.wasHeardAfterBurn(pod, ranks.epoch()));
    }

    private double wokeAt(SimPod pod) {
        return frozenUntil.getOrDefault(pod, -ALWAYS);
    }

    private void violation(String text) {
        world.log("VIOLATION " + text);
        violations.add(text);
    }
}
