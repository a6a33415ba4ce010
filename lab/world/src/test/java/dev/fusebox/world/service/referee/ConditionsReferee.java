package dev.fusebox.world.service.referee;

import dev.fusebox.world.service.model.Service;
import dev.fusebox.world.service.model.ServicePod;
import java.util.List;
import java.util.function.BiConsumer;

/** Demands that Ready and Stalled say what is true of the service, while an operator leads. */
final class ConditionsReferee {
    private static final int WRONGLY_READY_SECONDS = 10;

    /** A chart's installation waits this long in the report about one replica. */
    private static final int WRONGLY_UNREADY_SECONDS = 45;

    private final Service service;
    private final Symptoms symptoms;
    private final KnownFailures failures;
    private final Situation situation;
    private final StoredConditions conditions;
    private final BiConsumer<Rule, String> violation;
    private int wronglyReadySeconds;
    private int wronglyUnreadySeconds;
    private int secondsWithoutTrouble;

    ConditionsReferee(
            Service service,
            Symptoms symptoms,
            Situation situation,
            StoredConditions conditions,
            BiConsumer<Rule, String> violation) {
        this.service = service;
        this.symptoms = symptoms;
        this.failures = new KnownFailures(service, symptoms);
        this.situation = situation;
        this.conditions = conditions;
        this.violation = violation;
    }

    /** Is called once per second. */
    void sample() {
        failures.sample();
        boolean leads = situation.leadingSeconds() > 0;
        boolean failed = failures.first().isPresent();
        wronglyReadySeconds = leads && failed && conditions.isReady() ? wronglyReadySeconds + 1 : 0;
        // Eleven samples span ten seconds.
        if (wronglyReadySeconds > WRONGLY_READY_SECONDS + 1) {
            violation.accept(
                    Rule.READY_DESPITE_FAILURE,
                    "neither " + failures.first().orElseThrow() + " nor a replacement is back");
        }
        wronglyUnreadySeconds = leads && !conditions.isReady() && isHealthy() ? wronglyUnreadySeconds + 1 : 0;
        if (wronglyUnreadySeconds > WRONGLY_UNREADY_SECONDS) {
            violation.accept(Rule.HEALTHY_BUT_NOT_READY, "all " + service.wanted() + " wanted members serve");
        }
        secondsWithoutTrouble = leads && !failed && !hasTrouble() ? secondsWithoutTrouble + 1 : 0;
        if (secondsWithoutTrouble > Waits.SLACK_SECONDS && conditions.isStalled()) {
            violation.accept(Rule.STALLED_WITHOUT_FAILURE, "no member has failed for " + secondsWithoutTrouble + " s");
        }
    }

    /** A pod that has been replaced may terminate on a lost node for ever. */
    private boolean isHealthy() {
        List<ServicePod> pods = service.pods().stream()
                .filter(pod -> symptoms.matters(pod) || !pod.isDeleted() || !pod.isOnLostNode())
                .toList();
        return pods.size() == service.wanted()
                && !service.lacksRoom()
                && !service.neighbours.areSelected()
                && pods.stream().allMatch(pod -> pod.isWell() && pod.isReadyButForAMark() && symptoms.matters(pod))
                && pods.stream().noneMatch(ServicePod::hasDisturbedAgent);
    }

    private boolean hasTrouble() {
        return service.lacksRoom()
                || service.pods().stream()
                        .filter(pod -> service.spec.hasStableMembers() || !pod.isDeleted())
                        .anyMatch(pod -> symptoms.hadFaultWithin(pod, 1)
                                || pod.hasDisturbedAgent()
                                || (pod.isDeleted() && pod.node.kubeletSilent)
                                || isOverdue(pod));
    }

    private boolean isOverdue(ServicePod pod) {
        return pod.initSeconds() >= Waits.INIT_SECONDS - Waits.SLACK_SECONDS
                || (pod.main.failedRuns() > 0 && !pod.serves())
                || pod.main
                        .server()
                        .filter(server -> !server.listens()
                                && service.now() - server.startedAt >= service.spec.allowedStartSeconds())
                        .isPresent();
    }
}
