package dev.fusebox.world.service.model;

import java.util.List;

/** The service's StatefulSet or Deployment in the API server. */
final class WorkloadObject {
    static final String APPS = "/apis/apps/v1/namespaces/" + Service.NAME + "/";

    private final Service service;
    private String written = "";
    private int generation;

    WorkloadObject(Service service) {
        this.service = service;
    }

    /** Stores the object after its owner has changed the spec. */
    void edit() {
        generation++;
        store();
    }

    /** Stores the object if it has changed. */
    void store() {
        if (service.spec.kind() == ServiceSpec.Kind.DAEMON_SET) {
            // The operator reads no DaemonSet.
            return;
        }
        List<ServicePod> live =
                service.pods().stream().filter(pod -> !pod.isDeleted()).toList();
        String status = """
                {'observedGeneration':%d,'replicas':%d,'readyReplicas':%d,'availableReplicas':%3$d,'updatedReplicas':%d}""".formatted(
                generation,
                service.spec.isStatefulSet() ? service.pods().size() : live.size(),
                live.stream().filter(ServicePod::isReady).count(),
                live.stream().filter(pod -> pod.revision == service.revision()).count());
        if (!status.equals(written)) {
            written = status;
            boolean stateful = service.spec.isStatefulSet();
            service.world.api.store(APPS + (stateful ? "statefulsets/" : "deployments/") + Service.NAME, """
                    {'apiVersion':'apps/v1','kind':'%1$s',
                     'metadata':{'name':'%2$s','namespace':'%2$s','uid':'uid-%2$s','generation':%3$d},
                     'spec':{'replicas':%4$d,'selector':{'matchLabels':{'app':'%2$s'}},%5$s,'template':%6$s},'status':%7$s}
                    """.formatted(
                            stateful ? "StatefulSet" : "Deployment",
                            Service.NAME,
                            generation,
                            service.wanted(),
                            policy(),
                            PodTemplate.template(service),
                            status));
        }
    }

    private String policy() {
        return switch (service.spec.kind()) {
            case ORDERED_STATEFUL_SET -> "'podManagementPolicy':'OrderedReady'";
            case PARALLEL_STATEFUL_SET -> "'podManagementPolicy':'Parallel'";
            case DEPLOYMENT, DAEMON_SET ->
                "'strategy':{'type':'RollingUpdate','rollingUpdate':{'maxSurge':'25%','maxUnavailable':'25%'}}";
        };
    }
}
