package dev.fusebox.agent.readiness;

import dev.fusebox.agent.sensor.ApplicationSampler;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import dev.fusebox.proto.v1.ServerProbe;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.logging.Logger;

/**
 * Decides whether the pod is ready: each group that asks for it must be intact at full size. A server without
 * fusebox-run needs no epoch, because it serves whatever happens to the agents. Its pod is unready only while the server
 * {@link AwaitedMembers waits for a silent member}, or another server of its group is known to have failed or left. The
 * operator only sends the rules. The answer comes from the member's own view, so it stays right without the operator. On
 * the loop's thread.
 */
public final class Readiness implements ApplicationSampler.Clients {
    /** Twice the groups that an agent can be in, because a rule comes before its roster. */
    private static final int MAX_GROUPS = 128;

    private static final Set<VerdictKind> SERVER_VERDICTS =
            Set.of(VerdictKind.LEFT, VerdictKind.APPLICATION_FAILED, VerdictKind.REPORTED);
    private static final Set<Trigger> SERVER_TRIGGERS = Set.of(
            Trigger.REQUESTED,
            Trigger.HANG,
            Trigger.COMMAND_FAILED,
            Trigger.COMMAND_LOST_PEER,
            Trigger.PROCESS_ENDED,
            Trigger.UNHEALTHY,
            Trigger.POD_REMOVED);
    private static final Logger LOG = Logger.getLogger(Readiness.class.getName());

    private final ReadinessFile file;
    private final Supplier<List<Roster>> rosters;
    private final Function<String, Optional<GroupView>> view;
    private final RestartedServer server;
    private final LongSupplier clock;
    private final long startNanos;

    /** By group that selects this pod. */
    private final Map<String, Rule> rules;

    /** By group whose rule asks the connections. */
    private final Map<String, AwaitedMembers> waits = new HashMap<>();

    private final Set<String> namedOnStream = new HashSet<>();
    private ServerProbe serverProbe = ServerProbe.getDefaultInstance();
    private boolean passesAlways;

    /** What one group asks; fullSize is 0 if it asks nothing. */
    record Rule(int fullSize, Basis basis) {}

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
        this.rules = new TreeMap<>(file.read());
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
        rules.remove(rule.getGroup());
        namedOnStream.remove(rule.getGroup());
        if (rule.hasFullSize() && rules.size() < MAX_GROUPS) {
            Basis basis = rule.getBasis() == Basis.UNRECOGNIZED ? Basis.FUSE : rule.getBasis();
            rules.put(rule.getGroup(), new Rule(rule.getFullSize(), basis));
            namedOnStream.add(rule.getGroup());
        }
        if (rule.hasServerProbe()) {
            serverProbe = rule.getServerProbe();
        }
        file.write(rules);
    }

    /** Takes a sample of the server's connections. Returns the epochs for which {@link #holdsOut} has changed. */
    public List<GroupEpoch> onSample(Sample sample, Supplier<List<ObserverView>> observed) {
        if (waits.isEmpty() && rules.values().stream().allMatch(rule -> rule.basis() == Basis.FUSE)) {
            return List.of();
        }
        List<GroupEpoch> changed = new ArrayList<>();
        Map<String, AwaitedMembers> before = Map.copyOf(waits);
        waits.clear();
        for (ObserverView seen : observed.get()) {
            GroupEpoch epoch = seen.roster().groupEpoch();
            AwaitedMembers members = before.getOrDefault(epoch.group(), new AwaitedMembers());
            boolean heldOut = members.first().isPresent();
            if (asksConnections(epoch.group())) {
                view.apply(epoch.group()).ifPresent(current -> members.update(sample, current, seen));
                waits.put(epoch.group(), members);
            }
            if (heldOut != holdsOut(epoch.group())) {
                changed.add(epoch);
                LOG.info(whyHeldOut(epoch.group())
                        .map(why -> why + ": this pod is unready until that member answers")
                        .orElse("the server no longer waits for a member of " + epoch.group()));
            }
        }
        return changed;
    }

    @Override
    public boolean needsClients() {
        return waits.values().stream().anyMatch(AwaitedMembers::hasSuspect);
    }

    @Override
    public void clientSent(long atNanos) {
        waits.values().forEach(members -> members.clientSent(atNanos));
    }

    private boolean asksConnections(String group) {
        Rule rule = rules.get(group);
        return !passesAlways && rule != null && rule.fullSize() > 0 && rule.basis() != Basis.FUSE;
    }

    /** Returns whether the pod is unready because its server waits for a member of the group. */
    public boolean holdsOut(String group) {
        return whyHeldOut(group).isPresent();
    }

    private Optional<String> whyHeldOut(String group) {
        return Optional.ofNullable(waits.get(group))
                .flatMap(AwaitedMembers::first)
                .map(member -> "the server waits for " + member.name() + " of " + group);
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
        rules.keySet().removeIf(group -> !namedOnStream.contains(group) && !held.contains(group));
    }

    /**
     * Returns one line that says why the pod is not ready; empty if it is.
     *
     * @param awaitGroupSeconds how long after the start of its first agent a pod without any group is not ready
     */
    public Optional<String> whyNotReady(long awaitGroupSeconds) {
        if (passesAlways) {
            return Optional.empty();
        }
        forgetStaleRules();
        if (rules.isEmpty() && rosters.get().isEmpty()) {
            return awaitsGroup(awaitGroupSeconds)
                    ? Optional.of("the operator has named no group for this pod: see the events of its workload")
                    : Optional.empty();
        }
        return rules.entrySet().stream()
                .filter(rule -> rule.getValue().fullSize() > 0)
                .flatMap(rule -> whyNotReady(rule.getKey(), rule.getValue()).stream())
                .findFirst();
    }

    private Optional<String> whyNotReady(String group, Rule rule) {
        return whyHeldOut(group)
                .or(() -> whyNotWhole(group, rule.fullSize()).filter(_ -> mustBeWhole(group, rule)))
                .or(this::whyNotServing);
    }

    /** The file shows that an earlier agent has waited. A second wait would take a serving pod out of its Service. */
    private boolean awaitsGroup(long seconds) {
        if (seconds == 0 || seconds == Long.MAX_VALUE) {
            return seconds > 0;
        }
        if (TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - startNanos) < seconds) {
            return !file.existedAtStart();
        }
        file.create();
        return false;
    }

    /**
     * Returns whether the group's state counts. For a server without fusebox-run, that takes a known fault. When a pod has
     * left, the operator removes it from the roster, so a short roster is such a fault too.
     */
    private boolean mustBeWhole(String group, Rule rule) {
        return rule.basis() != Basis.CONNECTIONS
                || view.apply(group)
                        .filter(current -> current.members().size() < rule.fullSize() || hasFaultOfServer(current))
                        .isPresent();
    }

    /** Returns whether a server or its pod is known to have failed or left, or an application has burnt the fuse. */
    private static boolean hasFaultOfServer(GroupView view) {
        return view.cause()
                        .filter(cause -> SERVER_TRIGGERS.contains(cause.trigger()))
                        .isPresent()
                || view.members().stream()
                        .anyMatch(member -> member.state() == GroupView.MemberState.LEFT
                                || member.verdict()
                                        .filter(SERVER_VERDICTS::contains)
                                        .isPresent());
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
