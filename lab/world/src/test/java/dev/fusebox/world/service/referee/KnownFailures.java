package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Remembers each member that has shown a symptom, until it or its replacement is back, or fewer pods are wanted. */
final class KnownFailures {
    private final Service service;
    private final Symptoms symptoms;
    private final Set<ServicePod> failed = new LinkedHashSet<>();

    /** The pods that have been back at some time. A Deployment's pod replaces a failed one only at its first time. */
    private final Set<ServicePod> arrived = new HashSet<>();

    private int wanted;

    KnownFailures(Service service, Symptoms symptoms) {
        this.service = service;
        this.symptoms = symptoms;
    }

    Optional<ServicePod> first() {
        return failed.stream().findFirst();
    }

    /** Is called once per second. */
    void sample() {
        failed.addAll(symptoms.all().keySet());
        List<ServicePod> back = service.pods().stream().filter(this::isBack).toList();
        if (service.spec.hasStableMembers()) {
            failed.removeIf(
                    pod -> pod.index >= service.wanted() || back.stream().anyMatch(other -> other.index == pod.index));
        } else {
            sampleDeployment(back);
        }
    }

    private void sampleDeployment(List<ServicePod> back) {
        for (ServicePod pod : back) {
            boolean isNew = arrived.add(pod);
            if (!failed.remove(pod) && isNew) {
                failed.stream().filter(ServicePod::isDeleted).findFirst().ifPresent(failed::remove);
            }
        }
        if (back.size() >= service.wanted() || service.wanted() < wanted) {
            failed.clear();
        }
        wanted = service.wanted();
    }

    private boolean isBack(ServicePod pod) {
        if (service.spec.group().checks()) {
            return pod.isWell();
        }
        return !pod.isDeleted() && pod.main.server().filter(Server::listens).isPresent();
    }
}
