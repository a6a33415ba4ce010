package dev.fusebox.agent.restart;

import dev.fusebox.agent.pod.RestartOrder;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.OrderResult;
import java.util.Optional;

/**
 * The decision about a restart order, with its reason. Pure.
 *
 * @param outcome if OBEYED, the order must be saved, then answered, then executed
 * @param counted the outcome to count if the order is not obeyed
 * @param detail human-readable; empty if obeyed
 */
record RestartOrderDecision(OrderResult.Outcome outcome, RestartOutcome counted, String detail) {
    /**
     * Decides about an order. Each id is obeyed once, if the order is for this pod and can be executed.
     *
     * @param ruleOnPod whether the agent's exit restarts the pod's containers
     * @param ledger empty if it cannot be read
     */
    static RestartOrderDecision to(
            RestartOrder order, MemberId self, boolean ruleOnPod, Optional<RestartLedger> ledger, boolean clock) {
        if (!order.member().equals(self)) {
            return refused(RestartOutcome.REFUSED_ORDER, "this is pod " + self + ", not " + order.member());
        }
        if (ledger.isEmpty() || !clock) {
            return refused(
                    RestartOutcome.NO_LEDGER,
                    "the ledger of restarts cannot be read: see the agent's log, and check --state-dir");
        }
        if (ledger.get().orders().contains(order.id())) {
            return new RestartOrderDecision(OrderResult.Outcome.REPEATED, RestartOutcome.REPEATED, "");
        }
        if (!ruleOnPod) {
            return refused(
                    RestartOutcome.NO_RULE_ON_POD,
                    "the pod has no restart rule for the agent's exit code, or the agent runs without --restart-in-place");
        }
        return new RestartOrderDecision(OrderResult.Outcome.OBEYED, RestartOutcome.ORDER, "");
    }

    static RestartOrderDecision refused(RestartOutcome counted, String detail) {
        return new RestartOrderDecision(OrderResult.Outcome.REFUSED, counted, detail);
    }
}
