package dev.fusebox.world.twin;

import static dev.fusebox.world.twin.Plot.pick;

import dev.fusebox.world.cluster.ServerSpec;
import dev.fusebox.world.cluster.ServerSpec.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** All that both sides of a server's seed share. */
record ServerPlot(int seed, ServerSpec spec, List<Event> events) {
    private static final int LONGEST_STALL_OF_ALL_SECONDS = 15;

    /** The pods that a fault hits. */
    enum Reach {
        ONE_POD,
        EACH_REPLICA,
        ALL_PODS,
        ONE_REPLICA
    }

    /** A fault at the pod with that index, 0 for the leader, at a time after the beginning. */
    record Event(ServerFault fault, Reach reach, int replica, int index, int at, int seconds) {
        boolean hits(int podsReplica, int podsIndex) {
            return switch (reach) {
                case ONE_POD -> podsReplica == replica && podsIndex == index;
                case EACH_REPLICA -> podsIndex == index;
                case ALL_PODS -> true;
                case ONE_REPLICA -> podsReplica == replica;
            };
        }

        @Override
        public String toString() {
            String where = switch (reach) {
                case ONE_POD -> " at " + replica + "/" + index;
                case EACH_REPLICA -> " at each " + index;
                case ALL_PODS -> " at all";
                case ONE_REPLICA -> " at all of " + replica;
            };
            return fault + (fault.hitsOperator() ? "" : where) + " from " + at
                    + (fault.lasts() ? " for " + seconds : "");
        }
    }

    /** Each seed has a fault of Fusebox. A third add a second one, and half a fault of the server. */
    static ServerPlot draw(int seed) {
        SplittableRandom random = new SplittableRandom(~seed);
        ServerSpec spec = new ServerSpec(
                pick(random, List.of(Labels.SERVING, Labels.SERVING, Labels.BOTH, Labels.REPAIRING)),
                pick(random, List.of(2, 2, 2, 3)),
                pick(random, List.of(20, 20, 60, 300)),
                pick(random, List.of(60, 300)),
                pick(random, List.of(2, 5)),
                random.nextBoolean(),
                seed % 5 == 4);
        List<ServerFault> own =
                Stream.of(ServerFault.values()).filter(ServerFault::isOfFusebox).toList();
        List<Event> events = new ArrayList<>();
        events.add(event(random, own.get(seed % own.size()), spec));
        if (random.nextInt(3) == 0) {
            events.add(event(random, pick(random, own), spec));
        }
        if (random.nextBoolean()) {
            List<ServerFault> others = Stream.of(ServerFault.values())
                    .filter(fault -> !fault.isOfFusebox())
                    .toList();
            events.add(event(random, pick(random, others), spec));
        }
        return new ServerPlot(seed, spec, events);
    }

    private static Event event(SplittableRandom random, ServerFault fault, ServerSpec spec) {
        Reach reach =
                fault.isOfFusebox() && !fault.hitsOperator() ? pick(random, List.of(Reach.values())) : Reach.ONE_POD;
        List<Integer> limits = switch (fault) {
            case AGENT_STOPPED ->
                reach == Reach.ONE_POD
                        ? List.of(LONGEST_STALL_OF_ALL_SECONDS, 90)
                        : List.of(LONGEST_STALL_OF_ALL_SECONDS);
            case NODE_WITHOUT_OPERATOR, OPERATORS_DOWN -> List.of(60, 300, 900);
            case FROZEN, CUT_OFF, AGENT_PORT_BLOCKED, AGENT_STOPPED_OFTEN -> List.of(15, 60, 200);
            default -> List.of(15, 60);
        };
        return new Event(
                fault,
                reach,
                random.nextInt(ServerSpec.REPLICAS),
                random.nextInt(spec.size()),
                random.nextInt(pick(random, List.of(3, 30))),
                random.nextInt(3, pick(random, limits) + 1));
    }

    /** Returns when the last fault has begun, and those with a length have ended. */
    int calmAt() {
        return events.stream()
                .mapToInt(event -> event.at + (event.fault.lasts() ? event.seconds : 0))
                .max()
                .orElse(0);
    }

    @Override
    public String toString() {
        return "seed %d: %s, %s".formatted(seed, events, spec);
    }
}
