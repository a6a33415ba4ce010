package dev.fusebox.world.service.model;

import dev.fusebox.world.cluster.SimNode;
import java.util.ArrayList;
import java.util.List;

/** What runs beside the service's members: other pods with their labels, and the pods of another service. */
public final class Neighbours {
    private final Service service;
    private final List<ServicePod> pods = new ArrayList<>();

    Neighbours(Service service) {
        this.service = service;
    }

    /** Returns whether the group's selector takes in a pod that is no member of the service. */
    public boolean areSelected() {
        return !pods().isEmpty();
    }

    /** Runs a Job with the servers' labels for that long. */
    public void backUp(int seconds) {
        add(Role.BACKUP, seconds);
    }

    /** Keeps a second ReplicaSet with a wrong image for that long. */
    public void preview(int seconds) {
        add(Role.PREVIEW, seconds);
    }

    /** Switches the last two nodes off for that long. Each has a pod of another service, with an agent. */
    public void loseTwoNodes(int seconds) {
        for (SimNode node : service.world.nodes.reversed().subList(0, 2)) {
            service.world.api.store("/api/v1/namespaces/shop/pods/" + node.name, """
                    {'metadata':{'name':'%1$s','namespace':'shop','uid':'shop-%1$s'},'status':{'phase':'Running'},
                     'spec':{'nodeName':'%1$s','initContainers':[{'name':'fusebox-agent','restartPolicy':'Always'}],
                             'containers':[{'name':'server'}]}}""".formatted(node.name));
            service.powerOff(node);
            service.world.after(seconds, node::powerOn);
        }
    }

    /** Returns the selected pods that the API server has. */
    List<ServicePod> pods() {
        pods.removeIf(pod -> !service.world.api.has(pod.object.path));
        return List.copyOf(pods);
    }

    /** No fault hits their node, the third from the end, unless a member has moved there. */
    private void add(Role role, int seconds) {
        SimNode node = service.world.nodes.reversed().get(2);
        String name = Service.NAME + "-other" + (long) service.now();
        ServicePod pod = new ServicePod(service, role, name, 0, 0, node, false);
        pods.add(pod);
        service.create(pod);
        service.world.after(seconds, () -> service.delete(pod));
    }
}
