package dev.fusebox.world.service.model;

import dev.fusebox.world.service.model.ServiceSpec.Budget;

/** The service's PodDisruptionBudget, as the disruption controller counts it and the Eviction API applies it. */
public final class BudgetController {
    static final String BUDGETS = "/apis/policy/v1/namespaces/" + Service.NAME + "/poddisruptionbudgets";

    private final Service service;
    private final Budget budget;
    private String written = "";

    BudgetController(Service service) {
        this.service = service;
        budget = service.spec.budget();
    }

    /** Returns how many pods the budget wants to be ready; 0 if there is no budget. */
    public int desiredHealthy() {
        return switch (budget) {
            case NONE -> 0;
            case QUORUM -> service.spec.members() / 2 + 1;
            case ONE_AT_A_TIME, ONE_OR_UNHEALTHY -> Math.max(0, service.wanted() - 1);
            case NO_DISRUPTION -> service.wanted();
        };
    }

    /** Returns how many pods are ready, and do not terminate. */
    public int currentHealthy() {
        return (int) service.pods().stream()
                .filter(pod -> pod.isReady() && !pod.isDeleted())
                .count();
    }

    /** Returns whether the budget can spare a ready pod. */
    private boolean allowsDisruption() {
        return budget == Budget.NONE || currentHealthy() > desiredHealthy();
    }

    /** Returns whether the budget needs the pod. Fusebox's own mark frees it from no budget. */
    public boolean needs(ServicePod pod) {
        int others = currentHealthy() - (pod.isReady() && !pod.isDeleted() ? 1 : 0);
        return pod.isReadyButForAMark() && others < desiredHealthy();
    }

    /** Returns whether the Eviction API accepts the eviction of the pod. */
    public boolean allowsEviction(ServicePod pod) {
        boolean isMet = desiredHealthy() > 0 && currentHealthy() >= desiredHealthy();
        return allowsDisruption()
                || pod.isDeleted()
                || pod.object.isPending()
                || (!pod.isReady() && (budget == Budget.ONE_OR_UNHEALTHY || isMet));
    }

    /** Stores the object if it has changed. */
    void store() {
        if (budget == Budget.NONE) {
            return;
        }
        int allowed = Math.max(0, currentHealthy() - desiredHealthy());
        String status = """
                {'observedGeneration':1,'currentHealthy':%d,'desiredHealthy':%d,'expectedPods':%d,'disruptionsAllowed':%d,
                 'conditions':[{'type':'DisruptionAllowed',%s}]}""".formatted(
                        currentHealthy(),
                        desiredHealthy(),
                        budget == Budget.QUORUM ? service.pods().size() : service.wanted(),
                        allowed,
                        allowed > 0
                                ? "'status':'True','reason':'SufficientPods'"
                                : "'status':'False','reason':'InsufficientPods'");
        if (!status.equals(written)) {
            written = status;
            service.world.api.store(BUDGETS + "/" + Service.NAME, """
                    {'apiVersion':'policy/v1','kind':'PodDisruptionBudget',
                     'metadata':{'name':'%1$s','namespace':'%1$s','uid':'uid-budget','generation':1},
                     'spec':{'selector':{'matchLabels':{'app':'%1$s'}},%2$s},'status':%3$s}
                    """.formatted(Service.NAME, limit(), status));
        }
    }

    private String limit() {
        return switch (budget) {
            case NONE, QUORUM -> "'minAvailable':" + desiredHealthy();
            case ONE_AT_A_TIME -> "'maxUnavailable':1";
            case ONE_OR_UNHEALTHY -> "'maxUnavailable':1,'unhealthyPodEvictionPolicy':'AlwaysAllow'";
            case NO_DISRUPTION -> "'maxUnavailable':0";
        };
    }
}
