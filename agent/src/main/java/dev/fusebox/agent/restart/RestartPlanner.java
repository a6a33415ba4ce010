package dev.fusebox.agent.restart;

import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.agent.pod.RestartRule;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Plans the restart of this pod's containers after a burn. The restart is due after the rule's delay, and is cancelled
 * if the group's next epoch arrives first, because it would burn that epoch. Every cause of a burn counts, except that
 * the epoch never formed: then no application has started. Pure; time is an argument. Not thread-safe.
 */
public final class RestartPlanner {
    /** Maximum number of groups for which rules are kept. */
    private static final int MAX_GROUPS = 1_024;

    private final Map<String, PodRules> rules = new TreeMap<>();
    private final Map<GroupEpoch, Long> dueNanos = new LinkedHashMap<>();

    /**
     * Applies a group's newest rules.
     *
     * @return the epochs with a restart that is now cancelled, because the group has a later epoch
     */
    public List<GroupEpoch> rules(PodRules newest) {
        String group = newest.groupEpoch().group();
        PodRules known = rules.get(group);
        boolean older = known != null
                && known.groupEpoch().epoch() > newest.groupEpoch().epoch();
        if (older || (known == null && rules.size() >= MAX_GROUPS)) {
            return List.of();
        }
        rules.put(group, newest);
        return drop(dueNanos.keySet().stream()
                .filter(e -> e.group().equals(group)
                        && e.epoch() < newest.groupEpoch().epoch())
                .toList());
    }

    /** Removes a group, and returns the epochs for which that cancels a restart. */
    public List<GroupEpoch> removed(String group) {
        rules.remove(group);
        return drop(
                dueNanos.keySet().stream().filter(e -> e.group().equals(group)).toList());
    }

    /** Handles a burn. Returns whether a restart was planned. */
    public boolean burnt(GroupEpoch epoch, BurnCause.Kind cause, long nowNanos) {
        return cause != BurnCause.Kind.NOT_FORMED && plan(epoch, nowNanos);
    }

    /**
     * Plans a restart for a burnt epoch if the fate asks for one, no later epoch is known, and none is planned yet.
     * Returns whether this call planned one.
     */
    boolean plan(GroupEpoch epoch, long nowNanos) {
        Optional<PodRules> of = Optional.ofNullable(rules.get(epoch.group()))
                .filter(r -> r.groupEpoch().equals(epoch) && r.restartsContainers());
        if (of.isEmpty() || dueNanos.containsKey(epoch)) {
            return false;
        }
        dueNanos.put(epoch, nowNanos + Nanos.ofMillis(of.get().restart().delayMilliseconds()));
        return true;
    }

    /** Removes and returns the epochs with a restart that is due. */
    public List<GroupEpoch> pollDue(long nowNanos) {
        return drop(dueNanos.entrySet().stream()
                .filter(e -> e.getValue() <= nowNanos)
                .map(Map.Entry::getKey)
                .toList());
    }

    /** Returns the group's latest restart rule. */
    public RestartRule rule(GroupEpoch epoch) {
        PodRules last = rules.get(epoch.group());
        return last == null ? RestartRule.FORBIDDEN : last.restart();
    }

    /** Returns whether a restart is planned. */
    public boolean pending() {
        return !dueNanos.isEmpty();
    }

    /** Returns when the next restart is due. */
    public long nextDeadlineNanos() {
        return dueNanos.values().stream().min(Long::compare).orElse(Nanos.NEVER);
    }

    /** Returns the latest rules of all groups. */
    public Collection<PodRules> all() {
        return List.copyOf(rules.values());
    }

    /** Cancels all planned restarts. */
    public void stop() {
        dueNanos.clear();
    }

    private List<GroupEpoch> drop(List<GroupEpoch> epochs) {
        List<GroupEpoch> dropped = new ArrayList<>(epochs);
        dropped.forEach(dueNanos::remove);
        return dropped;
    }
}
