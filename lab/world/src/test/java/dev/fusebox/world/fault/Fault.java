package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.stream.Stream;

/** One kind of fault. */
public interface Fault {
    /** Begins the fault at the pod, its node or its group. A fault that lasts ends after that time. */
    void inject(World world, SimPod pod, double seconds);

    /** Returns the kinds that call for a repair. */
    static List<Fault> failures() {
        return all().subList(0, 4);
    }

    /** Returns the kinds that most concern a job under {@code fusebox-run}. The first four need one. */
    static List<Fault> ofJobs() {
        return List.of(
                new AgentKilled(),
                new AgentStopped(),
                new CommandFails(),
                new ImagePullSlow(),
                new ApplicationCrashes(),
                new PodEvicted(),
                new PodForceDeleted(),
                new PodFrozen(),
                new PodPartitioned(),
                new NodeCutOff(),
                new NodeLost(),
                new LeaderLost());
    }

    /** Returns the kinds that hit one pod of a job in pairs. */
    static List<Fault> ofOnePod() {
        return Stream.concat(ofJobs().stream(), Stream.of(new NodeObjectDeleted(), new CommandFinishesEarly()))
                .toList();
    }

    /**
     * Returns the kinds that a third of the seeds add to their other faults. As pairs, they would cost too many seeds.
     */
    static List<Fault> ofControlPlane() {
        return List.of(
                new LeaderCutOff(),
                new ApiServerSlow(),
                new WatchesSilent(),
                new ApiServerOverloaded(),
                new ShortOutages());
    }

    /** Returns the kinds that come in pairs, the {@link #failures} first. None needs a job. */
    static List<Fault> all() {
        return List.of(
                new NodeLost(),
                new NodeCutOff(),
                new ApplicationFails(),
                new PodFrozen(),
                new ApplicationCrashes(),
                new NodeRebooted(),
                new NodeDeleted(),
                new NodeDrained(),
                new KubeletSilent(),
                new PodEvicted(),
                new PodForceDeleted(),
                new PodPartitioned(),
                new AgentsLoseOperator(),
                new ApiServerDown(),
                new ApiServerFlaky(),
                new OperatorPaused(),
                new LeaderLost(),
                new OwnerPauses(),
                new OwnerChangesGroup(),
                new GroupRecreated(),
                new EvictionsRefused());
    }
}
