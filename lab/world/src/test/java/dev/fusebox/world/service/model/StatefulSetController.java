package dev.fusebox.world.service.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Keeps one pod for each ordinal, removes the surplus, and then updates one pod at a time from the highest down. */
record StatefulSetController(Service service) implements Runnable {
    @Override
    public void run() {
        if (createPods() && removeSurplus()) {
            update();
        }
    }

    /** Returns whether the controller may go on. */
    private boolean createPods() {
        for (int ordinal = 0; ordinal < service.wanted(); ordinal++) {
            Optional<ServicePod> pod = pod(ordinal);
            if (pod.isEmpty()) {
                service.createPod(Service.NAME + "-" + ordinal, ordinal, service.revision());
            }
            if (isOrdered() && pod.filter(StatefulSetController::isAvailable).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean removeSurplus() {
        List<ServicePod> surplus = service.pods().stream()
                .filter(pod -> pod.index >= service.wanted())
                .sorted(Comparator.comparingInt(pod -> -pod.index))
                .limit(isOrdered() ? 1 : Long.MAX_VALUE)
                .toList();
        surplus.forEach(service::delete);
        return !isOrdered() || surplus.isEmpty();
    }

    private void update() {
        for (int ordinal = service.wanted() - 1; ordinal >= 0; ordinal--) {
            Optional<ServicePod> pod = pod(ordinal);
            pod.filter(old -> old.revision != service.revision()).ifPresent(service::delete);
            if (pod.filter(StatefulSetController::isAvailable).isEmpty()) {
                return;
            }
        }
    }

    private Optional<ServicePod> pod(int ordinal) {
        return service.pods().stream().filter(pod -> pod.index == ordinal).findFirst();
    }

    private boolean isOrdered() {
        return service.spec.kind() == ServiceSpec.Kind.ORDERED_STATEFUL_SET;
    }

    private static boolean isAvailable(ServicePod pod) {
        return pod.isReady() && !pod.isDeleted();
    }
}
