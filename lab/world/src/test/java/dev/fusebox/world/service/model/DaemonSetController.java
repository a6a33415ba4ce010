package dev.fusebox.world.service.model;

import java.util.List;

/** Keeps a pod on each of the first nodes, and updates them one at a time. Those that are not ready come first. */
final class DaemonSetController implements Runnable {
    private final Service service;
    private int created;

    DaemonSetController(Service service) {
        this.service = service;
    }

    @Override
    public void run() {
        List<Integer> taken = service.pods().stream().map(pod -> pod.index).toList();
        for (int index = 0; index < service.wanted(); index++) {
            if (!taken.contains(index)) {
                service.createPod(Service.NAME + "-d" + created++, index, service.revision());
            }
        }
        List<ServicePod> old = service.pods().stream()
                .filter(pod -> pod.revision != service.revision())
                .toList();
        old.stream().filter(pod -> !pod.isReady()).forEach(service::delete);
        if (service.pods().stream().allMatch(pod -> pod.isReady() && !pod.isDeleted())) {
            old.stream().findFirst().ifPresent(service::delete);
        }
    }
}
