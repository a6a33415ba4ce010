package dev.fusebox.agent.restart;

/** The outcome of a restart request; each is a value of the metric's label {@code outcome}. */
public enum RestartOutcome {
    /** A burn restarted the pod. */
    BURN,
    /** The operator's order restarted the pod. */
    ORDER,
    /** An order that was obeyed before. */
    REPEATED,
    /** The latest restart rule does not allow the restart. */
    NOT_ALLOWED,
    /** The restart budget of the current window is used up. */
    BUDGET,
    /** The restart history is unavailable: no state folder, a corrupt ledger, or no boot clock. */
    NO_LEDGER,
    /** The pod has no rule that restarts its containers on the agent's exit code. */
    NO_RULE_ON_POD,
    /** The group's next epoch came first. */
    SUPERSEDED,
    /** An order for another pod, or of a leader that was replaced. */
    REFUSED_ORDER
}
