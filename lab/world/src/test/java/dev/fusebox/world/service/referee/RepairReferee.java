package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Server;
import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.List;
import java.util.function.BiConsumer;

/** Judges each repair of a pod by what it stops, at the moment at which it is made. */
final class RepairReferee {
    /** The manual calls it a crash loop after this many restarts. */
    private static final int CRASH_LOOP_RUNS = 3;

    private final Service service;
    private final Symptoms symptoms;
    private final BiConsumer<Rule, String> violation;
    private int quorumsAfterLongestDelay;

    RepairReferee(Service service, Symptoms symptoms, BiConsumer<Rule, String> violation) {
        this.service = service;
        this.symptoms = symptoms;
        this.violation = violation;
    }

    /** Returns how many repairs have cost a quorum, and were allowed because they had waited for ten minutes. */
    int quorumsAfterLongestDelay() {
        return quorumsAfterLongestDelay;
    }

    void onRepair(ServicePod pod, String action) {
        String repair = "Fusebox " + action + " " + pod;
        List<ServicePod> others = service.pods().stream()
                .filter(other -> other != pod && !other.isDeleted())
                .toList();
        long ready = others.stream().filter(ServicePod::isReady).count();
        if (service.budget.needs(pod)) {
            violation.accept(Rule.COSTS_BUDGET, repair + ", which is ready, and leaves " + ready + " ready");
        }
        if (pod.serves()) {
            judgeQuorum(pod, others, repair);
        }
        if (pod.isDamaged() || symptoms.wasUnwellWithin(pod, Symptoms.CHECK_SECONDS)) {
            return;
        }
        if (pod.serves()) {
            violation.accept(Rule.STOPS_A_HEALTHY_MEMBER, repair);
        } else if (pod.initSeconds() >= 0) {
            violation.accept(Rule.STOPS_A_START, repair + ", whose init container runs");
        } else if (!isInCrashLoop(pod) && !hasOutlastedItsStart(pod)) {
            violation.accept(Rule.STOPS_A_START, repair + ", whose start has time");
        }
    }

    private void judgeQuorum(ServicePod pod, List<ServicePod> others, String repair) {
        long serving = others.stream().filter(ServicePod::serves).count();
        long seemToServe = others.stream()
                .filter(other -> other.serves() || symptoms.hasUnseenFailure(other))
                .count();
        if (serving + 1 != service.quorum() || seemToServe >= service.quorum()) {
            return;
        }
        boolean hasWaited = pod.main
                .server()
                .filter(Server::isImpaired)
                .filter(server -> service.now() - server.impairedAt() >= Waits.LONGEST_SECONDS)
                .isPresent();
        if (hasWaited && symptoms.all().keySet().stream().allMatch(pod::equals)) {
            quorumsAfterLongestDelay++;
        } else {
            violation.accept(Rule.COSTS_QUORUM, repair + ", which serves, and leaves " + serving + " serving");
        }
    }

    private boolean isInCrashLoop(ServicePod pod) {
        return pod.main.failedRuns() >= CRASH_LOOP_RUNS
                || pod.main.backoffSeconds() > service.spec.group().patienceSeconds();
    }

    private boolean hasOutlastedItsStart(ServicePod pod) {
        // Kubernetes rounds the container's start down to a second.
        return pod.main
                .server()
                .filter(server -> service.now() - server.startedAt >= service.spec.allowedStartSeconds() - 1)
                .isPresent();
    }
}
