package dev.fusebox.world.life;

import dev.fusebox.world.cluster.IndexedWorkload;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Says which node stands for which server of the trace. A job may have fewer pods than servers. Each spare then has a
 * node, and so has each server of a simulated pod. The other servers run the pods that are left out.
 *
 * <p>When a fault hits such a server, it changes places with the sound server of a simulated pod. So the job meets all
 * its faults, and a broken server keeps its node through its repair and its relapses.
 */
final class Servers {
    /** Nodes without GPUs. */
    private static final int UNFIT_NODES = 2;

    private final World world;
    private final Settings settings;
    private final Machines machines;
    private final Map<Integer, SimNode> nodes = new HashMap<>();
    private final Map<SimNode, Double> hitAt = new HashMap<>();

    /** The failures of the pods that are left out, by server. A restart of the JobSet forgets them. */
    private final Map<Integer, Failures> failures = new HashMap<>();

    /** What the Nodes of those servers say of their past. */
    private final Map<Integer, List<String>> histories = new HashMap<>();

    private record Failures(IndexedWorkload workload, int restarts, int count) {}

    Servers(World world, Settings settings, Machines machines) {
        this.world = world;
        this.settings = settings;
        this.machines = machines;
        for (int i = 0; i < fitNodes(settings); i++) {
            int inJobs = settings.jobs() * settings.pods();
            int server = i < inJobs
                    ? i / settings.pods() * settings.servers() + i % settings.pods()
                    : settings.jobs() * settings.servers() + i - inJobs;
            nodes.put(server, world.nodes.get(i));
        }
        // The operator's limits are shares of the cluster, so it must see a Node for each server.
        IntStream.range(nodes.size(), settings.allServers())
                .forEach(i -> world.api.store(
                        "/api/v1/nodes/full" + i,
                        "{'metadata':{'name':'full%1$d','uid':'full%1$d'},'spec':{},'status':{'capacity':%2$s,'conditions':[{'type':'Ready','status':'True'}]}}"
                                .formatted(i, SimNode.GPUS)));
    }

    /** Returns the number of nodes that a world needs. */
    static int nodeCount(Settings settings) {
        return fitNodes(settings) + UNFIT_NODES;
    }

    private static int fitNodes(Settings settings) {
        return settings.jobs() * settings.pods() + settings.spares();
    }

    /** Sets up the placement of a new workload. */
    void place(IndexedWorkload workload) {
        workload.scheduler.taken.addAll(world.nodes.subList(fitNodes(settings), nodeCount(settings)));
        if (settings.pods() < settings.servers()) {
            // A start of all pods uses most of the free servers. The simulated pods get the broken ones among them.
            double used = (double) settings.servers() / (settings.servers() + settings.spares());
            long salt = (long) world.now();
            workload.scheduler.orderForAllPods = (restarts, node) -> {
                if (!machines.isBroken(node)) {
                    return 0;
                }
                return new SplittableRandom(Objects.hash(salt, restarts, node.name)).nextDouble() < used ? -1 : 1;
            };
        }
    }

    /** Returns the server's node; empty if it needs the node of a simulated pod, and none of those is sound now. */
    Optional<SimNode> nodeOf(int server, List<SimulatedJob> jobs) {
        Optional<SimNode> node = Optional.ofNullable(nodes.get(server))
                .or(() -> changePlaces(server, jobs.get(server / settings.servers() % jobs.size())));
        node.ifPresent(found -> hitAt.put(found, world.now()));
        return node;
    }

    private Optional<SimNode> changePlaces(int server, SimulatedJob job) {
        Optional<SimPod> host = job.pods().stream()
                .filter(pod -> !machines.isBroken(pod.node))
                .min(Comparator.comparingDouble(pod -> hitAt.getOrDefault(pod.node, 0.0)));
        host.ifPresent(pod -> {
            IndexedWorkload workload = job.workload().orElseThrow();
            int count = Optional.ofNullable(failures.remove(server))
                    .filter(known -> known.workload() == workload && known.restarts() == workload.restarts())
                    .map(Failures::count)
                    .orElse(0);
            Failures before =
                    new Failures(workload, workload.restarts(), workload.exchangeFailures(pod.index(), count));
            List<Integer> replaced = nodes.keySet().stream()
                    .filter(other -> nodes.get(other) == pod.node)
                    .toList();
            replaced.forEach(other -> failures.put(other, before));
            replaced.forEach(other -> histories.put(other, pod.node.history()));
            pod.node.takeHistory(histories.getOrDefault(server, List.of("", "")));
            replaced.forEach(nodes::remove);
            nodes.put(server, pod.node);
        });
        return host.map(pod -> pod.node);
    }
}
