package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges the commands of a job by what really happened, never by what agents or operator report. A command runs from
 * its start until its last process has ended or got SIGKILL.
 */
public final class JobReferee {
    /** How long a woken command may run, if its agent can ask the other members. */
    private static final double WAKING_SECONDS = 1.5;

    /** The end of a supervisor this shortly before the first roster of an epoch cannot have reached the operator. */
    private static final double IN_FLIGHT_SECONDS = 1;

    private static final double RECHECK_SECONDS = 0.05;
    private static final double ALWAYS = Double.POSITIVE_INFINITY;

    private final World world;
    private final SimJob job;
    private final KnownLimits limits;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Double> waitedUntil = new HashMap<>();
    private final Map<SimPod, Double> frozenUntil = new HashMap<>();
    private final Map<Long, Double> epochBegunAt = new HashMap<>();
    private long latestEpoch;

    JobReferee(World world, SimJob job) {
        this.world = world;
        this.job = job;
        this.limits = new KnownLimits(world, job);
    }

    /** Returns the broken invariants so far. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    /** Returns the latest epoch in which a command has started. */
    public long latestEpoch() {
        return latestEpoch;
    }

    /** Returns whether commands have overlapped in a situation of {@link KnownLimits}. */
    public boolean metKnownLimit() {
        return limits.hasExcused();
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

    void onRoster(long epoch) {
        epochBegunAt.putIfAbsent(epoch, world.now());
    }

    void onStart(SimCommand command) {
        Ranks ranks = command.ranks;
        latestEpoch = Math.max(latestEpoch, ranks.epoch());
        if (ranks.members().size() < job.settings.minMembers()) {
            violation("below minMembers: " + command + " starts with " + ranks.members());
        }
        double begunAt = epochBegunAt.getOrDefault(ranks.epoch(), ALWAYS);
        for (String founder : ranks.members()) {
            if (waitedUntil.getOrDefault(founder, -ALWAYS) < begunAt - IN_FLIGHT_SECONDS) {
                violation("not awaited: " + command + " starts, but no supervisor of " + founder + " waited for it");
            }
        }
        for (SimCommand other : job.commands) {
            if (other.ranks.epoch() != ranks.epoch()) {
                checkOverlap("two epochs", command, other, false);
            } else if (other.rank() == command.rank()) {
                checkOverlap("one rank twice", command, other, false);
            }
        }
    }

    /** A command saves on SIGTERM, and must not write over the checkpoints of a later epoch. */
    void onSigterm(SimCommand command) {
        if (command.ranks.epoch() < latestEpoch && !limits.excuse(command)) {
            violation("stale save: " + command + " gets SIGTERM after epoch " + latestEpoch + " has started");
        }
    }

    /** Follows two commands that run at once for as long as one of them is frozen or has just woken. */
    private void checkOverlap(String what, SimCommand first, SimCommand second, boolean wasAlone) {
        SimPod frozen = wokeAt(first.pod) > wokeAt(second.pod) ? first.pod : second.pod;
        double awake = world.now() - wokeAt(frozen);
        boolean alone = wasAlone || (awake > 0 && !frozen.isReachable());
        if (awake > (alone ? wakingAloneSeconds() : WAKING_SECONDS)) {
            if (!limits.excuse(second)) {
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
        return world.now() - wokeAt(pod) <= wakingAloneSeconds();
    }

    /** Returns how long a woken command may run if its agent reaches no peer: the timeout, and two renewals. */
    private double wakingAloneSeconds() {
        return job.timeoutSeconds + 2;
    }

    private double wokeAt(SimPod pod) {
        return frozenUntil.getOrDefault(pod, -ALWAYS);
    }

    private void violation(String text) {
        world.log("VIOLATION " + text);
        violations.add(text);
    }
}
