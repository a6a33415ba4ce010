package dev.fusebox.world.moments;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.ServerReplica;
import dev.fusebox.world.cluster.ServerSpec;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.SimServer;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LastingFault;
import dev.fusebox.world.fault.PodFrozen;
import dev.fusebox.world.moments.Moment.Truth;
import dev.fusebox.world.service.ServiceMoments;
import java.io.File;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** With the arguments {@code FILE SEEDS}, writes the moments of the written stories and of that many seeds as JSON. */
public final class MomentsCommand {
    private static final List<LastingFault> JOB_FAULTS = List.of(
            LastingFault.NODE_LOST,
            LastingFault.NODE_CUT_OFF,
            LastingFault.POD_CUT_OFF,
            LastingFault.POD_FROZEN,
            LastingFault.BAD_NODE);

    private MomentsCommand() {}

    public static void main(String[] arguments) throws IOException {
        Stream<Moment> drawn = IntStream.range(0, Integer.parseInt(arguments[1]))
                .mapToObj(seed -> switch (seed % 3) {
                    case 0 -> ServiceMoments.ofSeed(seed);
                    case 1 -> ofJob(seed);
                    default -> ofReplica(seed);
                })
                .flatMap(List::stream);
        new ObjectMapper()
                .writeValue(
                        new File(arguments[0]),
                        Stream.concat(ServiceMoments.ofStories().stream(), drawn)
                                .toList());
    }

    /** A job of fixed size has one fault. Only the profile unattended replaces a lost pod. */
    private static List<Moment> ofJob(int seed) {
        try (World world = new World(seed, 6, UnattendedJob.GRANTS)) {
            world.run(Limits.WARM_UP_SECONDS);
            SimOwner owner = world.pick(List.of(SimOwner.JOB, SimOwner.JOB_SET));
            UnattendedJob job = new UnattendedJob(
                    world,
                    UnattendedJob.Shape.of(owner, world.random.nextInt(2, 5)),
                    world.pick(List.of("unattended", "training")),
                    FailurePolicy.unlimited(owner));
            world.runUntil(job::works, 60);
            SimPod victim = world.pick(job.group.pods());
            switch (world.random.nextInt(4)) {
                case 0 -> job.crash(victim, Crash.EXCEPTION);
                case 1 -> new PodFrozen().inject(world, victim, world.random.nextInt(5, 200));
                default -> world.pick(JOB_FAULTS).inject(world, job, victim);
            }
            return new Sampler(world, () -> job.group.path, () -> job.works() ? Truth.ALL_SERVE : Truth.MEMBER_DOWN)
                    .run(seed);
        }
    }

    /** One of a model server's two replicas has one fault. */
    private static List<Moment> ofReplica(int seed) {
        try (World world = new World(seed, 7, UnattendedJob.GRANTS)) {
            world.operators.busy = true;
            ServerSpec.Labels labels = world.pick(List.of(ServerSpec.Labels.SERVING, ServerSpec.Labels.REPAIRING));
            SimServer server =
                    new SimServer(world, new ServerSpec(labels, world.random.nextInt(2, 4), 20, 300, 5, true, false));
            world.runUntil(() -> server.wholeSeconds() > 5, 60);
            server.beginToCount();
            ServerReplica replica = server.replicas.getFirst();
            SimPod victim = replica.workload.pod(world.random.nextInt(2));
            switch (world.random.nextInt(3)) {
                case 0 -> replica.crash(victim);
                case 1 -> new PodFrozen().inject(world, victim, world.random.nextInt(5, 400));
                default -> victim.node.powerOff();
            }
            return new Sampler(
                            world,
                            () -> victim.group.path,
                            () -> server.wholeSeconds() > 0 ? Truth.ALL_SERVE : Truth.MEMBER_DOWN)
                    .run(seed);
        }
    }
}
