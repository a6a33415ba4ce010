package dev.fusebox.load;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.cluster.Certificates;
import dev.fusebox.load.cluster.ControlPlane;
import dev.fusebox.load.cluster.Kubelets;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.OperatorReplica;
import dev.fusebox.load.cluster.Operators;
import dev.fusebox.load.cluster.Population;
import dev.fusebox.load.cluster.Service;
import dev.fusebox.load.measure.Bound;
import dev.fusebox.load.measure.LargeJob;
import dev.fusebox.load.measure.PacedJob;
import dev.fusebox.load.measure.SmallGroup;
import dev.fusebox.load.measure.StatusWatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.InsecureChannelCredentials;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The set-up and clean-up of {@code --large-job}. */
record LargeJobRun(Launch launch, int pods, boolean tls) {
    private static final int MIN_PODS = 100;
    private static final int MAX_PODS = 1_000;
    private static final int PODS_PER_NODE = 8;

    LargeJobRun {
        if (pods < MIN_PODS || pods > MAX_PODS) {
            throw new IllegalArgumentException("--large-job needs --agents between " + MIN_PODS + " and " + MAX_PODS);
        }
    }

    /** Runs with all data and logs in that folder. */
    List<Bound> in(Path work) {
        Layout layout = new Layout(1, pods, 1, pods / PODS_PER_NODE);
        launch.say("starting etcd and an API server");
        try (ControlPlane plane = new ControlPlane(launch.root(), work);
                KubernetesClient client = plane.client();
                Operators operators =
                        new Operators(launch.operator(), work, plane, client, tls, pods, replica -> plane.url())) {
            Population population = new Population(client, layout, tls);
            population.makeNamespacesAndNodes();
            // The small group has threads of its own, so that it waits for the operator alone.
            try (Kubelets kubelets = new Kubelets(client, layout);
                    StatusWatch watch = new StatusWatch(client);
                    Service service = new Service(operators::all);
                    Swarm ofJobs = swarm(client, service);
                    Swarm ofSmallGroup = swarm(client, service)) {
                launch.say("starting two operators");
                OperatorReplica leader = operators.complete();
                SmallGroup small =
                        new SmallGroup(new PacedJob(population, ofSmallGroup, watch, layout, 0, SmallGroup.MEMBERS));
                AtomicInteger number = new AtomicInteger();
                List<Bound> bounds = new LargeJob(
                                size -> new PacedJob(population, ofJobs, watch, layout, number.incrementAndGet(), size),
                                small,
                                leader,
                                launch::say)
                        .measure(pods, System.out::println);
                operators.all().forEach(OperatorReplica::mustRun);
                if (!leader.leads()) {
                    throw new CommandFailure("the leader changed, so the figures are void.\n" + operators.diagnosis());
                }
                if (kubelets.missed() > 0) {
                    launch.say("Leases that could not be renewed in time: " + kubelets.missed());
                }
                return bounds;
            }
        } finally {
            launch.say("ended");
        }
    }

    private Swarm swarm(KubernetesClient client, Service service) {
        return new Swarm(
                Service.ADDRESS,
                service::route,
                tls ? new Certificates(client)::of : member -> InsecureChannelCredentials.create(),
                launch.seed());
    }
}
