package dev.fusebox.world.service.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** One Service of Kubernetes: its EndpointSlice, the rules that kube-proxy makes of it, and a client that uses them. */
public final class Endpoints {
    private static final String SLICES = "/apis/discovery.k8s.io/v1/namespaces/" + Service.NAME + "/endpointslices/";
    private static final double CONNECTION_PERIOD_SECONDS = 0.1;

    /** The default of kube-proxy's minSyncPeriod. */
    private static final double SYNC_PERIOD_SECONDS = 1;

    public final String name;
    private final Service service;
    private final Predicate<ServicePod> selector;
    private final Map<ServicePod, Double> failedByPod = new HashMap<>();
    private String written = "";
    private List<ServicePod> published = List.of();
    private List<ServicePod> routes = List.of();
    private double syncedAt = Double.NEGATIVE_INFINITY;
    private boolean syncIsDue;
    private double failedRequests;

    Endpoints(Service service, String name, Predicate<ServicePod> selector) {
        this.service = service;
        this.name = name;
        this.selector = selector;
        connect();
    }

    private boolean selects(ServicePod pod) {
        return selector.test(pod);
    }

    /** Returns whether the Service has that pod, and no other that is ready. */
    public boolean restsOn(ServicePod pod) {
        return selects(pod)
                && service.pods().stream()
                        .noneMatch(other -> other != pod && selects(other) && other.isReady() && !other.isDeleted());
    }

    /** Returns the pods to which kube-proxy sends new connections. */
    public List<ServicePod> routes() {
        return routes;
    }

    /** Returns how many requests have failed since the service has data. */
    public int failedRequests() {
        return (int) Math.round(failedRequests);
    }

    /** Returns how many of those requests went to that pod. */
    public int failedRequestsAt(ServicePod pod) {
        return (int) Math.round(failedByPod.getOrDefault(pod, 0.0));
    }

    /** Stores the EndpointSlice if it has changed. */
    void store() {
        List<ServicePod> pods = service.pods().stream()
                .filter(pod -> selects(pod) && pod.object.hasAddress())
                .toList();
        String endpoints = pods.stream().map(Endpoints::json).collect(Collectors.joining(","));
        if (endpoints.equals(written)) {
            return;
        }
        written = endpoints;
        service.world.api.store(SLICES + name + "-1", """
                {'apiVersion':'discovery.k8s.io/v1','kind':'EndpointSlice','addressType':'IPv4',
                 'metadata':{'name':'%1$s-1','namespace':'%2$s','labels':{'kubernetes.io/service-name':'%1$s'}},
                 'ports':[{'port':%3$d,'protocol':'TCP'}],'endpoints':[%4$s]}
                """.formatted(name, Service.NAME, Server.PORT, endpoints));
        // Without a ready endpoint, kube-proxy uses those that terminate and still pass their probes.
        List<ServicePod> passing = pods.stream().filter(ServicePod::isReady).toList();
        List<ServicePod> ready =
                passing.stream().filter(pod -> !pod.isDeleted()).toList();
        published = ready.isEmpty() ? passing : ready;
        if (!syncIsDue) {
            syncIsDue = true;
            service.world.after(Math.max(0, syncedAt + SYNC_PERIOD_SECONDS - service.now()), this::syncProxy);
        }
    }

    private static String json(ServicePod pod) {
        return """
                {'addresses':['m%1$d'],'nodeName':'%2$s','conditions':{'ready':%3$b,'serving':%4$b,'terminating':%5$b},
                 'targetRef':{'kind':'Pod','namespace':'%6$s','name':'%7$s','uid':'m%1$d'}}""".formatted(
                        pod.host,
                        pod.node.name,
                        pod.isReady() && !pod.isDeleted(),
                        pod.isReady(),
                        pod.isDeleted(),
                        Service.NAME,
                        pod.name);
    }

    private void syncProxy() {
        syncIsDue = false;
        syncedAt = service.now();
        if (!routes.equals(published)) {
            routes = published;
            service.world.log(
                    "  Service " + name + " leads to " + routes + ", after " + failedRequests() + " failures");
        }
    }

    /** Counts the chance that this connection fails, so that luck with kube-proxy's choice decides no comparison. */
    private void connect() {
        if (service.hasData) {
            failedRequests += routes.isEmpty() ? 1 : 0;
            for (ServicePod pod : routes) {
                if (!pod.serves()) {
                    failedRequests += 1.0 / routes.size();
                    failedByPod.merge(pod, 1.0 / routes.size(), Double::sum);
                }
            }
        }
        service.world.after(CONNECTION_PERIOD_SECONDS, this::connect);
    }
}
