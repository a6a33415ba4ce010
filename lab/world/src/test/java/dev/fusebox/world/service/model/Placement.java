package dev.fusebox.world.service.model;

import dev.fusebox.world.cluster.SimNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The scheduler. A pod that fits no node exists only in the API server, for as long as its controller asks for it. */
final class Placement {
    private final Service service;
    private final Map<Slot, String> pendingPaths = new HashMap<>();
    private final Set<Slot> asked = new HashSet<>();
    private int created;

    private record Slot(int index, int revision) {}

    Placement(Service service) {
        this.service = service;
    }

    boolean hasPendingPod() {
        return !pendingPaths.isEmpty();
    }

    /** Returns the node that has the fewest members. If none fits, it stores a pending pod instead. */
    Optional<SimNode> place(String name, int index, int revision) {
        Slot slot = new Slot(index, revision);
        Optional<SimNode> node = find(index);
        if (node.isPresent()) {
            withdraw(slot);
            return node;
        }
        asked.add(slot);
        if (!pendingPaths.containsKey(slot)) {
            // A StatefulSet gives a pod of a new revision the old name, so it deletes the old pod first.
            List.copyOf(pendingPaths.keySet()).stream()
                    .filter(old -> (PodObject.PODS + name).equals(pendingPaths.get(old)))
                    .forEach(this::withdraw);
            pendingPaths.put(slot, PodObject.PODS + name);
            service.world.log(name + " fits no node");
            service.world.api.store(
                    PodObject.PODS + name, PodTemplate.pending(service, name, index, revision, "pending" + created++));
        }
        return node;
    }

    /** Runs the controller, and then removes the pending pods that it no longer wants. */
    void run(Runnable controller) {
        asked.clear();
        controller.run();
        List.copyOf(pendingPaths.keySet()).stream()
                .filter(slot -> !asked.contains(slot))
                .forEach(this::withdraw);
    }

    private Optional<SimNode> find(int index) {
        if (service.spec.kind() == ServiceSpec.Kind.DAEMON_SET) {
            return Optional.of(service.world.nodes.get(index));
        }
        boolean hasRoom = service.spec.shape().hasRoom();
        return service.world.nodes.stream()
                .limit(hasRoom ? Long.MAX_VALUE : service.spec.members())
                .filter(node -> node.takesPods() && (hasRoom || membersOn(node) == 0))
                .min(Comparator.comparingLong(this::membersOn));
    }

    private long membersOn(SimNode node) {
        return service.pods().stream().filter(pod -> pod.node == node).count();
    }

    private void withdraw(Slot slot) {
        Optional.ofNullable(pendingPaths.remove(slot)).ifPresent(service.world.api::remove);
    }
}
