package dev.fusebox.load.faults;

import dev.fusebox.load.agents.Swarm;
import dev.fusebox.load.cluster.ControlPlane;
import dev.fusebox.load.cluster.Kubelets;
import dev.fusebox.load.cluster.Layout;
import dev.fusebox.load.cluster.Operators;
import dev.fusebox.load.cluster.Population;
import dev.fusebox.load.cluster.Service;
import dev.fusebox.load.measure.StatusWatch;
import dev.fusebox.load.proxy.ApiProxy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * An API server with four nodes, two operators that reach it through the proxy, and a swarm without agents. The test's
 * own client, watches and kubelets bypass the proxy.
 */
public final class Testbed implements AutoCloseable {
    /** Each group has a member on every node, so that three nodes in two zones can confirm a failure. */
    static final Layout LAYOUT = new Layout(1, 4, 1, 4);

    private final Deque<Runnable> cleanUp = new ArrayDeque<>();
    final Path work;
    final KubernetesClient client;
    final ApiProxy proxy;
    final Operators operators;
    final Population population;
    final StatusWatch statuses;
    final LeaseWatch lease;
    final PodWatch pods;
    final Swarm swarm;

    /**
     * Starts everything, and waits for a leader.
     *
     * @param root the checkout
     * @param operator the checkout whose operator runs
     * @param work an empty folder for data and logs
     * @param tls whether the operators issue certificates
     */
    public Testbed(Path root, Path operator, Path work, boolean tls, long seed) {
        this.work = work;
        try {
            ControlPlane plane = new ControlPlane(root, work);
            cleanUp.push(plane::close);
            client = plane.client();
            cleanUp.push(client::close);
            proxy = new ApiProxy(plane.url(), work.resolve("pki"));
            cleanUp.push(proxy::close);
            operators = new Operators(operator, work, plane, client, tls, LAYOUT.agents(), proxy::listen);
            cleanUp.push(operators::close);
            Operators.allowEvictions(client);
            population = new Population(client, LAYOUT, tls);
            population.makeNamespacesAndNodes();
            cleanUp.push(new Kubelets(client, LAYOUT)::close);
            statuses = new StatusWatch(client);
            cleanUp.push(statuses::close);
            lease = new LeaseWatch(client);
            cleanUp.push(lease::close);
            pods = new PodWatch(client);
            cleanUp.push(pods::close);
            Service service = new Service(operators::all);
            cleanUp.push(service::close);
            swarm = new Swarm(Service.ADDRESS, service::route, seed);
            cleanUp.push(swarm::close);
            operators.complete();
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        cleanUp.forEach(Runnable::run);
    }
}
