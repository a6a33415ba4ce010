package dev.fusebox.world.cluster;

import dev.fusebox.operator.rules.Limits;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** A model server, and its Service with five requests a second. The operator makes its groups from the pods' label. */
public final class SimServer {
    private static final int REQUESTS_PER_SECOND = 5;
    private static final double TICK_SECONDS = 1.0 / REQUESTS_PER_SECOND;

    public final List<ServerReplica> replicas;
    private final World world;
    private final ServerSpec spec;
    private List<ServerReplica> endpoints = List.of();
    private double tickedAt;
    private int ticks;
    private double refusedRequests;
    private final double[] lostSeconds = new double[ServerSpec.REPLICAS];
    private double wholeSeconds;

    /** Adds the server to a world that has just begun. Without labels, it removes the operator. */
    public SimServer(World world, ServerSpec spec) {
        this.world = world;
        this.spec = spec;
        world.referee.stop.run();
        if (spec.hasAgents()) {
            world.run(Limits.WARM_UP_SECONDS - 10);
            world.operators.readWorkloads();
        } else {
            world.operators.close();
        }
        ServerObjects.store(world.api, spec);
        replicas = IntStream.range(0, ServerSpec.REPLICAS)
                .mapToObj(number -> new ServerReplica(world, spec, number))
                .toList();
        tickedAt = world.now();
        new SimProcess(world).every(World.nanos(TICK_SECONDS), this::tick);
    }

    /** Forgets the losses of the first start, whose load is short, and gives the probes a known phase. */
    public void beginToCount() {
        ticks = 0;
        refusedRequests = 0;
        Arrays.fill(lostSeconds, 0);
        for (ServerReplica replica : replicas) {
            replica.failedRequests = 0;
            replica.loadSeconds = spec.loadSeconds();
        }
    }

    private void tick() {
        double seconds = world.now() - tickedAt;
        tickedAt = world.now();
        long answering = endpoints.stream().filter(ServerReplica::canAnswer).count();
        replicas.stream()
                .filter(replica -> !endpoints.contains(replica) || !replica.canAnswer())
                .forEach(replica -> lostSeconds[replica.number] += seconds);
        wholeSeconds = answering == replicas.size() ? wholeSeconds + seconds : 0;
        // The requests of skipped time fare as they would now.
        refusedRequests += Math.max(0, seconds * REQUESTS_PER_SECOND - 1)
                * (1 - (double) answering / Math.max(1, endpoints.size()));

        List<ServerReplica> ready =
                replicas.stream().filter(ServerReplica::isEndpoint).toList();
        if (!ready.equals(endpoints)) {
            endpoints = ready;
            world.log("the Service has the replicas "
                    + ready.stream().map(replica -> replica.number).toList());
        }
        if (endpoints.isEmpty()) {
            refusedRequests++;
        } else {
            endpoints.get(ticks % endpoints.size()).request();
        }
        replicas.forEach(replica -> replica.tick(seconds));
        if (++ticks % REQUESTS_PER_SECOND == 0) {
            replicas.forEach(replica -> replica.observe(ticks / REQUESTS_PER_SECOND));
        }
    }

    public int failedRequests() {
        return (int) Math.round(refusedRequests
                + replicas.stream()
                        .mapToDouble(replica -> replica.failedRequests)
                        .sum());
    }

    /** Returns the sum of the times in which a replica was out of the Service, or could not answer. */
    public int lostSeconds() {
        return (int) Math.round(Arrays.stream(lostSeconds).sum());
    }

    /** Returns the same for one replica. */
    public int lostSeconds(int replica) {
        return (int) Math.round(lostSeconds[replica]);
    }

    /** Returns for how long all replicas have served. */
    public double wholeSeconds() {
        return wholeSeconds;
    }

    /** Returns whether the server would only go on as it is. */
    public boolean rests() {
        return replicas.stream().allMatch(ServerReplica::rests);
    }

    /** Returns the ranks that have run twice, and the healthy replicas that were replaced. */
    public List<String> violations() {
        return replicas.stream().flatMap(ServerReplica::violations).toList();
    }
}
