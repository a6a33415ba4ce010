package dev.fusebox.load.measure;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.Percentiles;
import dev.fusebox.load.agents.Member;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.cluster.Kubelets;
import dev.fusebox.load.cluster.OperatorReplica;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Silences members, measures how soon their groups are intact without them, and brings them back. Used once. */
public final class NodeLoss {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration EVENT_LOOK = Duration.ofSeconds(3);
    private static final Duration EVENT_LIMIT = Duration.ofSeconds(90);
    private static final Duration LIMIT = Duration.ofSeconds(300);
    private static final double MOST_SECONDS = 10;
    private static final double MOST_LAG_SECONDS = 1;
    private static final long MILLION = 1_000_000;

    private final KubernetesClient client;
    private final Swarm swarm;
    private final StatusWatch watch;
    private final Kubelets kubelets;
    private final OperatorReplica leader;
    private final Lines lines;
    private final List<Long> memberMilliseconds = new ArrayList<>();
    private final List<Long> statusMilliseconds = new ArrayList<>();
    private double lagSeconds;
    private long memoryBytes;
    private long reconnects;
    private int withoutEvents;

    private record Hit(String key, long epoch, List<Member> lost, int size) {}

    public NodeLoss(
            KubernetesClient client,
            Swarm swarm,
            StatusWatch watch,
            Kubelets kubelets,
            OperatorReplica leader,
            Lines lines) {
        this.client = client;
        this.swarm = swarm;
        this.watch = watch;
        this.kubelets = kubelets;
        this.leader = leader;
        this.lines = lines;
    }

    /**
     * Runs the rounds, and returns the worst figures of all.
     *
     * @param groups the members by {@code namespace/name}
     * @param victims the members to lose in each round; a node that loses all its members stops renewing its Lease
     */
    public List<Bound> measure(
            String what, int rounds, Map<String, List<Member>> groups, IntFunction<Predicate<Member>> victims) {
        if (rounds == 0) {
            return List.of();
        }
        for (int round = 0; round < rounds; round++) {
            Predicate<Member> isLost = victims.apply(round);
            Map<Boolean, Set<String>> nodes = groups.values().stream()
                    .flatMap(List::stream)
                    .collect(Collectors.partitioningBy(isLost, Collectors.mapping(Member::node, Collectors.toSet())));
            Set<String> lost = new HashSet<>(nodes.getOrDefault(true, Set.of()));
            lost.removeAll(nodes.getOrDefault(false, Set.of()));
            List<Hit> hits = hits(groups, isLost);
            lines.say(what + ": " + hits.size() + " groups and " + lost.size() + " whole nodes are affected");
            kubelets.lost(lost);
            lose(hits);
            kubelets.lost(Set.of());
            restore(hits);
        }
        Percentiles members = Percentiles.of(memberMilliseconds);
        lines.say(what + ": median " + members.at(50) + " ms until the members are intact; leader's memory at most "
                + (memoryBytes >> 20) + " MiB");
        return List.of(
                new Bound(
                        what + ": members intact again, slowest of " + memberMilliseconds.size(),
                        members.last() / 1e3,
                        MOST_SECONDS,
                        "s"),
                new Bound(
                        what + ": status intact again, slowest",
                        Percentiles.of(statusMilliseconds).last() / 1e3,
                        MOST_SECONDS,
                        "s"),
                new Bound(what + ": lag of the leader's loop", lagSeconds, MOST_LAG_SECONDS, "s"),
                new Bound(what + ": reconnects of surviving agents", (double) reconnects, 0, ""),
                new Bound(what + ": groups without FuseBurnt or GroupReformed", withoutEvents, 0, ""));
    }

    private List<Hit> hits(Map<String, List<Member>> groups, Predicate<Member> isLost) {
        List<Hit> hits = new ArrayList<>();
        groups.forEach((key, members) -> {
            List<Member> lost = members.stream().filter(isLost).toList();
            if (!lost.isEmpty()) {
                hits.add(new Hit(key, watch.epoch(key), lost, members.size()));
            }
        });
        return hits;
    }

    private void lose(List<Hit> hits) {
        StatusWrites before = StatusWrites.read(client);
        Pressure pressure = new Pressure();
        long connections = swarm.connections();
        long cpuNanos = leader.cpuNanos();
        Instant since = Instant.now();
        long begun = System.nanoTime();
        hits.forEach(hit -> swarm.group(hit.key()).lose(hit.lost()));
        await(hits, hit -> {
            boolean intact = watch.epoch(hit.key()) > hit.epoch()
                    && watch.intact(hit.key(), hit.size() - hit.lost().size());
            if (intact) {
                statusMilliseconds.add((System.nanoTime() - begun) / MILLION);
                memberMilliseconds.add((swarm.group(hit.key()).intactAtNanos() - begun) / MILLION);
            }
            return intact;
        });
        lines.say(String.format(
                Locale.ROOT,
                "intact after %.1f s, %.1f s of the leader's CPU and %.0f status writes; %s",
                (System.nanoTime() - begun) / 1e9,
                (leader.cpuNanos() - cpuNanos) / 1e9,
                StatusWrites.read(client).since(before).requests(),
                pressure.words()));
        withoutEvents += awaitEvents(hits, since);
        reconnects += swarm.connections() - connections;
    }

    private void restore(List<Hit> hits) {
        long begun = System.nanoTime();
        hits.forEach(hit -> swarm.group(hit.key()).restore());
        await(
                hits,
                hit -> watch.intact(hit.key(), hit.size())
                        && swarm.group(hit.key()).isIntact(hit.size()));
        lines.say("all members have joined again " + (System.nanoTime() - begun) / MILLION + " ms after their return");
    }

    private void await(List<Hit> hits, Predicate<Hit> done) {
        List<Hit> waiting = new ArrayList<>(hits);
        long deadline = System.nanoTime() + LIMIT.toNanos();
        while (!waiting.isEmpty()) {
            if (System.nanoTime() > deadline) {
                throw new CommandFailure(waiting.size() + " groups are not whole after " + LIMIT.toSeconds() + " s");
            }
            Pause.sleep(POLL);
            leader.mustRun();
            lagSeconds = Math.max(lagSeconds, leader.loopLagSeconds());
            memoryBytes = Math.max(memoryBytes, leader.memoryBytes());
            waiting.removeIf(done);
        }
    }

    /** Returns the number of groups that still lack one of the two events when the time is up. */
    private int awaitEvents(List<Hit> hits, Instant since) {
        Set<String> lacking = hits.stream().map(Hit::key).collect(Collectors.toCollection(HashSet::new));
        long deadline = System.nanoTime() + EVENT_LIMIT.toNanos();
        while (!lacking.isEmpty() && System.nanoTime() < deadline) {
            Pause.sleep(EVENT_LOOK);
            Set<String> burnt = groupsWith("FuseBurnt", since);
            groupsWith("GroupReformed", since).stream().filter(burnt::contains).forEach(lacking::remove);
        }
        lines.say((hits.size() - lacking.size()) + " groups have both events");
        return lacking.size();
    }

    private Set<String> groupsWith(String reason, Instant since) {
        return client.events().v1().events().inAnyNamespace().withField("reason", reason).list().getItems().stream()
                .filter(event -> lastTime(event).isAfter(since))
                .map(event -> event.getRegarding().getNamespace() + "/"
                        + event.getRegarding().getName())
                .collect(Collectors.toSet());
    }

    private static Instant lastTime(Event event) {
        return Instant.parse((event.getSeries() == null
                        ? event.getEventTime()
                        : event.getSeries().getLastObservedTime())
                .getTime());
    }
}
