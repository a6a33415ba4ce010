package dev.fusebox.world.cluster;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.worker.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The operator's Deployment of two replicas, and its Service. */
public final class Operators {
    static final String SERVICE = "fusebox:7443";

    /** The requests and orders of repairs so far, each as method and path. */
    public final List<String> requests = new ArrayList<>();

    /** The reasons of the events that the hubs have emitted. */
    public final List<String> events = new ArrayList<>();

    /** Is asked for each entry of {@link #requests}, right after it was added. */
    public Supplier<RequestFault> requestFaults = () -> RequestFault.NONE;

    /** Whether so many requests fail that no repair can be demanded. */
    public boolean requestsFail;

    /** Whether ticks take so long that a hub makes one per second instead of five, as in a very large cluster. */
    public boolean busy;

    /** Whether the SDK is behind, and reconciles no group. */
    public boolean groupsDelayed;

    /** The additional time that each write of a group's status takes. Other requests are not affected. */
    public double statusWriteSeconds;
    /** Sees each status write that the API server accepts. */
    public Consumer<FailureGroup> onStatusWrite = document -> {};

    /** Whether a pod's kernel accepts or refuses a replica's connection. Only pods behind a Service are tried. */
    public BiPredicate<Replica, Ports.Target> getsAnswer = (replica, target) -> {
        throw new AssertionError("the operator tries " + target + ", which no Service has");
    };

    private final World world;
    private final List<Replica> replicas = new ArrayList<>();
    private boolean readWorkloads;

    Operators(World world) {
        this.world = world;
        add("a");
        add("b");
    }

    private void add(String name) {
        replicas.add(new Replica(world, name));
        if (readWorkloads) {
            replicas.getLast().readWorkloads();
        }
    }

    /** Lets all replicas, and later ones, run the real loop that reads workloads and disruption budgets. */
    public void readWorkloads() {
        readWorkloads = true;
        replicas.forEach(Replica::readWorkloads);
    }

    /** Returns the replica at that address. The Service picks one of the two at random, alive or not. */
    Replica resolve(String address) {
        String name = address.equals(SERVICE) ? world.random.nextBoolean() ? "a" : "b" : address.substring(0, 1);
        return replicas.reversed().stream()
                .filter(replica -> replica.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the replica that runs and holds the Lease. */
    public Optional<Replica> leader() {
        return replicas.stream()
                .filter(replica -> replica.process.runs() && replica.leadership.isLeader())
                .findFirst();
    }

    /** Returns the replicas that have not ended. */
    List<Replica> running() {
        return replicas.stream().filter(replica -> !replica.process.hasEnded()).toList();
    }

    /** Ends both replicas. New ones start after that time. */
    public void loseAll(double seconds) {
        running().forEach(replica -> replica.lose(seconds));
    }

    /** Makes the watches of all replicas deliver nothing for that long. */
    void delayWatches(double seconds) {
        replicas.forEach(replica -> replica.delayWatches(seconds));
    }

    /** Starts a replica again after that time, as soon as it can list the cluster. */
    void restart(String name, double seconds) {
        world.after(seconds, () -> world.api.whenUp(() -> add(name)));
    }

    /** Installs the operator anew, which loses the leader's Lease. */
    public void reinstall() {
        running().forEach(Replica::crash);
        world.api.remove(LeaderLease.PATH);
    }

    /** Ends all replicas for good. */
    public void close() {
        replicas.forEach(Replica::end);
    }
}
