package dev.fusebox.agent.readiness;

import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ServerProbe;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides whether the pod is ready: each group that asks for it must be intact at full size. The operator only sends
 * the rules. The answer comes from the member's own view, so it stays right without the operator. On the loop's thread.
 */
public final class Readiness {
    /** Twice the groups that an agent can be in, because a rule comes before its roster. */
    private static final int MAX_GROUPS = 128;

    private final ReadinessFile file;
    private final Supplier<List<Roster>> rosters;
    private final Function<String, Optional<GroupView>> view;
    private final RestartedServer server;
    private final LongSupplier clock;
    private final long startNanos;

    /** By group that selects this pod: the members that readiness needs, or 0 if the group asks nothing. */
    private final Map<String, Integer> fullSizes;

    private final Set<String> namedOnStream = new HashSet<>();
    private ServerProbe serverProbe = ServerProbe.getDefaultInstance();
    private boolean passesAlways;

    /**
     * Continues with the rules in the file.
     *
     * @param view returns the current view of a group
     * @param clock monotonic nanoseconds
     */
    public Readiness(
            ReadinessFile file,
            Supplier<List<Roster>> rosters,
            Function<String, Optional<GroupView>> view,
            RestartedServer server,
            LongSupplier clock) {
        this.file = file;
        this.rosters = rosters;
        this.view = view;
        this.server = server;
        this.clock = clock;
        this.startNanos = clock.getAsLong();
        this.fullSizes = new TreeMap<>(file.read());
    }

    /** Leaves the pod's readiness to its own probes from now on. */
    public void passAlways() {
        passesAlways = true;
    }

    /** Takes {@link #passAlways} back. */
    public void followGroups() {
        passesAlways = false;
    }

    /** Applies a rule from the operator. */
    public void apply(ReadinessRule rule) {
        fullSizes.remove(rule.getGroup());
        namedOnStream.remove(rule.getGroup());
        if (rule.hasFullSize() && fullSizes.size() < MAX_GROUPS) {
            fullSizes.put(rule.getGroup(), rule.getFullSize());
            namedOnStream.add(rule.getGroup());
        }
        if (rule.hasServerProbe()) {
            serverProbe = rule.getServerProbe();
        }
        file.write(fullSizes);
    }

    /** Handles the end of a stream. The next one brings the rules of the groups that still select this pod. */
    public void detached() {
        namedOnStream.clear();
        forgetStaleRules();
    }

    /**
     * A rule from an earlier stream lasts only as long as its group's roster, because the operator cannot withdraw the
     * rule of a group that was deleted between two streams.
     */
    private void forgetStaleRules() {
        List<String> held = rosters.get().stream()
                .map(roster -> roster.groupEpoch().group())
                .toList();
        fullSizes.keySet().removeIf(group -> !namedOnStream.contains(group) && !held.contains(group));
    }

    /**
     * Returns one line that says why the pod is not ready; empty if it is.
     *
     * @param awaitGroupSeconds how long after this agent's start a pod without any group is not ready
     */
    public Optional<String> whyNotReady(long awaitGroupSeconds) {
        if (passesAlways) {
            return Optional.empty();
        }
        forgetStaleRules();
        if (fullSizes.isEmpty() && rosters.get().isEmpty()) {
            return TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNanos) < awaitGroupSeconds
                    ? Optional.of("the operator has named no group for this pod: see the events of its workload")
                    : Optional.empty();
        }
        return fullSizes.entrySet().stream()
                .filter(rule -> rule.getValue() > 0)
                .flatMap(rule -> whyNotWhole(rule.getKey(), rule.getValue()).or(this::whyNotServing).stream())
                .findFirst();
    }

    private Optional<String> whyNotServing() {
        return server.isAwaited(serverProbe)
                ? Optional.of("the server has not answered since its restart")
                : Optional.empty();
    }

    private Optional<String> whyNotWhole(String group, int fullSize) {
        Optional<GroupView> current = view.apply(group);
        if (current.isEmpty()) {
            return Optional.of("this pod is in no epoch of " + group);
        }
        long present =
                current.get().members().stream().filter(Readiness::isPresent).count();
        return switch (current.get().fuse()) {
            case FORMING -> Optional.of(group + " is forming");
            case BURNT -> Optional.of("the fuse of " + group + " is burnt");
            case INTACT ->
                present < fullSize
                        ? Optional.of(group + " has " + present + " of its " + fullSize + " members")
                        : Optional.empty();
        };
    }

    private static boolean isPresent(MemberView member) {
        return switch (member.state()) {
            case HEALTHY, SUSPECTED -> true;
            // Every founder of an intact epoch has joined it, but an agent that has restarted may not have heard it
            // yet.
            case FORMING -> member.member().isFounder();
            case MISSING, FAILED, LEFT -> false;
        };
    }
}
