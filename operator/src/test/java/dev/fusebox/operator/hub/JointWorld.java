package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.Case;
import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.judgement.Vote;
import dev.fusebox.operator.kubernetes.ModelCluster;
import dev.fusebox.operator.kubernetes.ModelCluster.Effect;
import dev.fusebox.operator.kubernetes.ModelCluster.Weather;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.ApplicationState;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.OrderResult.Outcome;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * A simulated cluster that knows which members are really alive: nodes with one member each, kubelets that renew
 * Leases, agents that report truthfully or lie, and two operators on a model of the API server. The real rules decide,
 * and the real repair code acts. One step is one virtual second. Every action against a live member is recorded.
 */
final class JointWorld {
    private static final long SECOND = 1_000_000_000L;
    private static final long LEASE_SECONDS = 40;
    private static final int RENEWAL_SECONDS = 10;
    private static final int PAUSE_SECONDS = 120;
    private static final int BACK_SECONDS = 10;

    /** What comes after the last reading of the owner's word: paying, and the effect. */
    private static final int LAST_REQUESTS = 2;

    final List<String> wrong = new ArrayList<>();
    final List<Effect> effects = new ArrayList<>();
    final List<String> nodes = new ArrayList<>();
    final Set<String> down = new HashSet<>();
    final Set<String> silent = new HashSet<>();
    /** Live nodes on which the kubelet cannot reach the API server. */
    final Set<String> unrenewed = new HashSet<>();
    /** Members that are reported as failed, each with the nodes of its reporters. */
    final Map<String, Set<String>> accused = new HashMap<>();

    private final Map<String, Long> healing = new HashMap<>();
    private final Map<String, Long> downSince = new HashMap<>();
    private final Map<String, String> renewals = new HashMap<>();
    private final Set<String> hung = new HashSet<>();
    private final Set<String> obeyed = new HashSet<>();
    private int crashAt;
    private Crash crash = Crash.DIES_BEFORE;
    private String heir = "a";
    boolean apiAway;
    double faults;
    double pauses;
    /** After this many requests the owner switches to mode Observe, and no watch delivers the change. */
    int observeAfter = Integer.MAX_VALUE - LAST_REQUESTS;

    int requests;
    private final ModelCluster server;
    private final SplittableRandom random;
    private final GroupSpec spec;
    private final Map<String, Replica> replicas = new HashMap<>();
    private final Map<String, Case> cases = new HashMap<>();
    private final Map<String, String> uids = new HashMap<>();
    private String active = "a";
    private long term;
    private long heard;
    private boolean paused;
    private long now;
    private int ids;

    /** What can go wrong with one request, or with the process that sends it. */
    enum Crash {
        DIES_BEFORE,
        DIES_AFTER,
        REQUEST_LOST,
        REPLY_LOST,
        SERVER_ERROR,
        THROTTLED,
        STALE_READ,
        PAUSED_BEFORE,
        PAUSED_AFTER
    }

    /** A process, until it dies. */
    private static final class EpochState {
        boolean over;

        void end() {
            over = true;
            throw new Death();
        }
    }

    private static final class Death extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    JointWorld(int size, SplittableRandom random) {
        this(size, "{'mode':'Enforce','podAction':'Evict','nodeAction':'Cordon'}", random);
    }

    /** Creates a cluster with one group that has these remediation settings. */
    JointWorld(int size, String remediation, SplittableRandom random) {
        this.random = random;
        this.server = new ModelCluster(remediation, this::happened);
        this.spec = server.groupSpec();
        for (int i = 0; i < size; i++) {
            nodes.add("n" + i);
            server.node("n" + i);
            uids.put("n" + i, server.pod(member("n" + i), "n" + i));
        }
        List.of("a", "b").forEach(this::start);
        takeOver("a");
    }

    /** A process that begins, and knows nothing. */
    private void start(String name) {
        EpochState life = new EpochState();
        replicas.put(
                name,
                new Replica(
                        server.api(name, () -> weather(life), () -> requestDone(life), this::wall),
                        (pod, id, leader, why) -> order(life, pod, id, leader),
                        () -> "intent-" + ++ids,
                        () -> now,
                        this::wall));
    }

    /** Each node has one member. */
    static String member(String node) {
        return "cart-" + node;
    }

    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            step();
        }
    }

    /** The node loses its network, and its member with it; all others see that. */
    void cut(String node) {
        down.add(node);
        downSince.put(node, now);
        accuse(node, others(node));
    }

    /** The application on that node hangs, and its agent says so; it runs again ten seconds after its containers were restarted. */
    void hang(String node) {
        hung.add(node);
        accuse(node, Set.of());
    }

    /** That goes wrong with the request of that number, and with the process that sends it; if it dies, the successor goes on. */
    void crash(int request, Crash what, String successor) {
        crashAt = request;
        crash = what;
        heir = successor;
    }

    /** It is back; its kubelet writes what it finds. */
    void heal(String node) {
        down.remove(node);
        hung.remove(node);
        downSince.remove(node);
        server.ready(node, ConditionStatus.TRUE);
        accused.remove(node);
        server.touch(member(node));
    }

    /** Its owner changes the group's remediation, and no operator's watch has told of it yet. */
    void edit(String field, String json) {
        server.edit(field, json);
    }

    /** The FailureGroup is deleted, and made again under its name. */
    void makeGroupAgain() {
        replica(active).groupDeleted();
    }

    boolean cordoned(String node) {
        return server.nodeFact(node).unschedulable();
    }

    boolean fenced(String node) {
        return server.fenced(node);
    }

    void accuse(String node, Set<String> by) {
        accused.put(node, by);
    }

    Set<String> others(String node) {
        Set<String> others = new HashSet<>(nodes);
        others.remove(node);
        return others;
    }

    private Replica replica(String name) {
        return Objects.requireNonNull(replicas.get(name));
    }

    private String uid(String node) {
        return Objects.requireNonNull(uids.get(node));
    }

    private Instant wall() {
        return Instant.parse("2026-01-01T00:00:00Z").plusNanos(now);
    }

    /** Schedules the node's recovery, regardless of any repair in progress at that time. */
    void healIn(String node, int seconds) {
        healing.put(node, now + seconds * SECOND);
    }

    private void step() {
        now += SECOND;
        List<String> back = healing.entrySet().stream()
                .filter(e -> now >= e.getValue())
                .map(Map.Entry::getKey)
                .toList();
        back.forEach(node -> {
            healing.remove(node);
            heal(node);
        });
        // As the node controller does.
        downSince.forEach((node, since) -> {
            if (now - since == LEASE_SECONDS * SECOND) {
                server.ready(node, ConditionStatus.UNKNOWN);
            }
        });
        String leader = server.leader();
        if (!leader.equals(active)) {
            takeOver(leader);
        }
        renew();
        // Followers watch too.
        replicas.values().forEach(this::look);
        Replica replica = replica(active);
        listen(replica);
        try {
            replica.turn(spec, state());
        } catch (Death death) {
            start(active);
            takeOver(heir);
        }
    }

    /** Another one leads; agents come to it and say everything again. */
    private void takeOver(String name) {
        replica(active).follow();
        active = name;
        server.lead(name);
        replica(name).attached.clear();
        replica(name).lead(++term);
    }

    /** Kubelets write their Leases. */
    private void renew() {
        for (String node : nodes) {
            if (!apiAway && !down.contains(node) && !unrenewed.contains(node)) {
                renewals.put(node, "renewal " + (now / SECOND + node.hashCode()) / RENEWAL_SECONDS);
            }
        }
    }

    private void look(Replica replica) {
        replica.facts.leases().watching(!apiAway, now);
        if (apiAway) {
            return;
        }
        for (String node : nodes) {
            replica.facts.node(server.nodeFact(node));
            replica.facts.pod(pod(node));
            replica.facts.leases().onLease(node, renewals.getOrDefault(node, ""), LEASE_SECONDS * SECOND, now);
        }
    }

    private void listen(Replica replica) {
        for (String node : nodes) {
            String uid = uid(node);
            boolean speaks = !down.contains(node) && !silent.contains(node);
            boolean attached = replica.attached.contains(uid);
            if (speaks && !attached) {
                replica.attached.add(uid);
                replica.agentStates.attached(
                        AgentHello.newBuilder()
                                .setMember(uid)
                                .setNamespace("shop")
                                .setApplication(application(node))
                                .build(),
                        now);
            } else if (!speaks && attached) {
                replica.attached.remove(uid);
                replica.agentStates.detached(uid, now);
            }
            if (speaks) {
                replica.agentStates.onContact(uid, now);
                replica.agentStates.application(uid, application(node));
            }
        }
        cases.keySet().retainAll(accused.keySet());
        accused.forEach((node, by) -> {
            Case open = cases.computeIfAbsent(node, n -> verdict(n, by));
            by.stream()
                    .filter(n -> replica.attached.contains(uid(n)))
                    .forEach(n -> replica.agentStates.report(
                            uid(n),
                            CaseReport.newBuilder()
                                    .setSubject(uid(node))
                                    .setForMilliseconds((now - open.openedNanos()) / 1_000_000)
                                    .build(),
                            now));
        });
    }

    private ApplicationState application(String node) {
        return hung.contains(node) ? ApplicationState.APPLICATION_FAILED_STATE : ApplicationState.APPLICATION_HEALTHY;
    }

    private Case verdict(String node, Set<String> by) {
        List<Vote> voters = by.stream()
                .sorted()
                .map(n -> new Vote(uid(n), n, "", 1, false, false))
                .toList();
        return new Case(
                uid(node),
                member(node),
                node,
                hung.contains(node) ? "ApplicationFailed" : "Unreachable",
                voters.size(),
                nodes.size() - 1,
                9_000,
                1,
                now,
                Instant.EPOCH,
                false,
                voters);
    }

    private GroupState state() {
        List<PodFact> pods = nodes.stream().map(this::pod).toList();
        return new GroupState(
                spec.key(),
                1,
                1,
                Fuse.INTACT,
                2,
                pods,
                pods.stream().map(PodFact::uid).toList(),
                List.of(),
                pods.size(),
                List.of(),
                List.of(),
                Map.of(),
                List.of(),
                List.copyOf(cases.values()),
                List.of(),
                "",
                RemediationView.EMPTY,
                List.of(),
                ProgressReport.getDefaultInstance());
    }

    private PodFact pod(String node) {
        return server.podFact(member(node));
    }

    /** An order reaches the agent on that pod, which obeys each once, and none of a leader that is older than another that it heard. */
    private Outcome order(EpochState life, String podUid, String id, long leader) {
        Weather weather = weather(life);
        Outcome reply = Outcome.OUTCOME_UNSPECIFIED;
        if (weather == Weather.FINE || weather == Weather.REPLY_LOST || weather == Weather.STALE_READ) {
            reply = leader < heard ? Outcome.REFUSED : obeyed.add(id) ? Outcome.OBEYED : Outcome.REPEATED;
            if (reply == Outcome.OBEYED) {
                heard = leader;
                String node = nodes.stream()
                        .filter(n -> uid(n).equals(podUid))
                        .findFirst()
                        .orElseThrow();
                happened(new Effect("restarted", member(node), podUid));
                healing.put(node, now + BACK_SECONDS * SECOND);
            }
        }
        requestDone(life);
        return weather == Weather.REPLY_LOST ? Outcome.OUTCOME_UNSPECIFIED : reply;
    }

    private Weather weather(EpochState life) {
        if (life.over) {
            throw new Death();
        }
        if (apiAway) {
            return Weather.REQUEST_LOST;
        }
        if (requests + 1 == crashAt && crash != Crash.DIES_AFTER && crash != Crash.PAUSED_AFTER) {
            crashAt = 0;
            switch (crash) {
                case DIES_BEFORE -> life.end();
                case PAUSED_BEFORE -> pause();
                default -> {
                    return Weather.valueOf(crash.name());
                }
            }
        }
        maybePause();
        return random.nextDouble() < faults
                ? Weather.values()[1 + random.nextInt(Weather.values().length - 1)]
                : Weather.FINE;
    }

    private void requestDone(EpochState life) {
        if (++requests == observeAfter) {
            edit("mode", "\"Observe\"");
        }
        if (requests == crashAt) {
            crashAt = 0;
            if (crash == Crash.DIES_AFTER) {
                life.end();
            }
            pause();
        }
        maybePause();
    }

    private void maybePause() {
        if (!paused && random.nextDouble() < pauses) {
            pause();
        }
    }

    /** Pauses the acting replica for two minutes in the middle of an action, while the other replica leads. */
    private void pause() {
        paused = true;
        String sleeper = active;
        String other = sleeper.equals("a") ? "b" : "a";
        // Not followed: it does not know.
        active = other;
        server.lead(other);
        replica(other).attached.clear();
        replica(other).lead(++term);
        for (int i = 0; i < PAUSE_SECONDS; i++) {
            step();
        }
        active = sleeper;
        paused = random.nextBoolean();
    }

    private void happened(Effect effect) {
        effects.add(effect);
        String node = effect.name().startsWith("cart-") ? effect.name().substring("cart-".length()) : effect.name();
        if (!down.contains(node) && !hung.contains(node)) {
            wrong.add(effect + " lives, at " + now / SECOND + " s");
        }
        if (requests + 1 > observeAfter + LAST_REQUESTS) {
            wrong.add(effect + " against the owner's word, " + (requests + 1 - observeAfter) + " requests later");
        }
        if (effects.stream().filter(effect::equals).count() > 1) {
            wrong.add(effect + " twice");
        }
    }

    /** What stands against acting now. */
    List<String> against() {
        return replica(active).against(spec, state());
    }

    /** What was done, in short. */
    Stream<String> done() {
        return effects.stream().map(e -> e.what() + " " + e.name());
    }
}
