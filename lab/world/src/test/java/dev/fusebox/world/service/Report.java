package dev.fusebox.world.service;

import dev.fusebox.world.service.ServiceFault.Kind;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.model.ServiceSpec.Budget;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.model.ServiceSpec.Readiness;
import dev.fusebox.world.service.model.ServiceSpec.Start;
import java.util.List;

/** Situations from public reports. Each has three members, a startup probe of ten minutes, and an application check. */
enum Report {
    /** A broker crashes once, and needs a minute to recover its log. */
    BROKER_RECOVERS_ITS_LOG(statefulSet(0, 60, Budget.NONE), new ServiceFault(5, Kind.CRASH, 1, 0)),

    /** The data of one replica is damaged, so its server exits at every start. */
    REPLICA_CANNOT_START(statefulSet(0, 1, Budget.NONE), new ServiceFault(5, Kind.DAMAGE, 1, 0)),

    /** A drained member needs two minutes to catch up, and the member that feeds it answers slowly until then. */
    ONE_IS_AWAY_AND_ONE_IS_SLOW(
            statefulSet(0, 120, Budget.QUORUM),
            new ServiceFault(5, Kind.DRAIN, 2, 30),
            new ServiceFault(15, Kind.SLOW, 1, 120)),

    /** A server hangs on a node that has the cluster autoscaler's soft taint. */
    NODE_IS_A_CANDIDATE_FOR_SCALE_DOWN(
            statefulSet(0, 1, Budget.NONE),
            new ServiceFault(0, Kind.SOFT_TAINT, 1, 0),
            new ServiceFault(6, Kind.HANG, 1, 0)),

    /** A Deployment is scaled down to one replica. */
    STAGING_HAS_ONE_REPLICA(
            service(ServiceSpec.Kind.DEPLOYMENT, 0, 1, Budget.NONE), new ServiceFault(5, Kind.SCALE, 0, 1)),

    /** A server that has crashed twice hangs. Its restart in place runs an init container of 90 s again. */
    INIT_CONTAINER_IS_SLOW(
            statefulSet(90, 1, Budget.NONE),
            new ServiceFault(5, Kind.CRASH, 1, 0),
            new ServiceFault(30, Kind.CRASH, 1, 0),
            new ServiceFault(120, Kind.HANG, 1, 0));

    @SuppressWarnings("ImmutableEnumChecker") // The story's list cannot be modified.
    final Story story;

    Report(ServiceSpec spec, ServiceFault... faults) {
        story = new Story(0, spec, List.of(faults));
    }

    private static ServiceSpec statefulSet(int initSeconds, int loadSeconds, Budget budget) {
        return service(ServiceSpec.Kind.PARALLEL_STATEFUL_SET, initSeconds, loadSeconds, budget);
    }

    private static ServiceSpec service(ServiceSpec.Kind kind, int initSeconds, int loadSeconds, Budget budget) {
        return new ServiceSpec(
                kind,
                3,
                new Start(initSeconds, loadSeconds, 600, false),
                Readiness.STRICT,
                budget,
                new Group(true, false, true, false, false, Group.DEFAULT_PATIENCE_SECONDS));
    }
}
