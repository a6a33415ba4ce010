package dev.fusebox.load.faults;

import dev.fusebox.load.proxy.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A fault of the control plane: what the proxy does to the routes of which replicas, and for how long. */
record Fault(String words, Target target, Duration duration, Consumer<Route> effect) {
    /** Around the operator's limits: a round of the election takes two requests, and a request may take 5 s. */
    private static final List<Integer> LATENCIES_MILLISECONDS = List.of(100, 500, 1_000, 2_200, 4_600, 6_000);

    private static final int LONGEST_SECONDS = 40;

    enum Target {
        BOTH,
        LEADER,
        FOLLOWER
    }

    static Fault latency(Duration each, Duration duration) {
        return new Fault(
                "each request takes " + each.toMillis() + " ms", Target.BOTH, duration, route -> route.delay(each));
    }

    static Fault slowStatusWrites(Duration duration) {
        return new Fault(
                "status writes take 20 s",
                Target.BOTH,
                duration,
                route -> route.delayStatusWrites(Duration.ofSeconds(20)));
    }

    /** Has no duration, because new connections work from the start. */
    static Fault silence(Target target) {
        return new Fault("the open connections go silent", target, Duration.ZERO, Route::silenceConnections);
    }

    static Fault throttling(int percent, Duration duration) {
        return new Fault(
                percent + " % of the requests get 429", Target.BOTH, duration, route -> route.refuse(429, percent));
    }

    /** Closes the connections too, so that the watches meet the refusals. */
    static Fault unavailable(int percent, Duration duration) {
        return new Fault(percent + " % of the requests get 503", Target.BOTH, duration, route -> {
            route.refuse(503, percent);
            route.closeConnections();
        });
    }

    static Fault cut(Target target, Duration duration) {
        return new Fault("no byte passes", target, duration, Route::cut);
    }

    static Fault down(Duration duration) {
        return new Fault("every connection is closed at once", Target.BOTH, duration, Route::takeDown);
    }

    /** Draws one fault of each kind, in random order. */
    static List<Fault> drawEachKind(RandomGenerator random) {
        List<Fault> faults = new ArrayList<>(List.of(
                latency(Duration.ofMillis(oneOf(LATENCIES_MILLISECONDS, random)), duration(random)),
                slowStatusWrites(duration(random)),
                silence(oneOf(List.of(Target.BOTH, Target.LEADER), random)),
                throttling(oneOf(List.of(30, 70, 100), random), duration(random)),
                unavailable(oneOf(List.of(30, 70, 100), random), duration(random)),
                cut(Target.LEADER, duration(random)),
                cut(Target.FOLLOWER, duration(random)),
                cut(Target.BOTH, duration(random)),
                down(duration(random))));
        Collections.shuffle(faults, random);
        return faults;
    }

    /** Draws one of the ways in which both replicas can lose the API server. */
    static Fault drawOutage(Duration duration, RandomGenerator random) {
        return oneOf(List.of(cut(Target.BOTH, duration), down(duration), unavailable(100, duration)), random);
    }

    /** Half of the faults end within 10 s, around the expiry of the Lease. */
    private static Duration duration(RandomGenerator random) {
        return Duration.ofSeconds(
                random.nextBoolean() ? random.nextInt(3, 11) : random.nextInt(11, LONGEST_SECONDS + 1));
    }

    private static <T> T oneOf(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Begins the fault, which lasts until the routes are restored. */
    void begin(Testbed bed) {
        Route leader = bed.proxy.route(bed.lease.holder());
        bed.proxy.routes().stream()
                .filter(route -> target == Target.BOTH || route.equals(leader) == (target == Target.LEADER))
                .forEach(effect);
    }

    String description() {
        String replicas = switch (target) {
            case BOTH -> "both replicas";
            case LEADER -> "the leader";
            case FOLLOWER -> "the follower";
        };
        return replicas + (duration.isZero() ? "" : ", for " + duration.toSeconds() + " s") + ": " + words;
    }
}
