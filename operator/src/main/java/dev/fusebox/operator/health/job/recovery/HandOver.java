package dev.fusebox.operator.health.job.recovery;

/**
 * The decision to give a job back to its workload's controller, because Fusebox's restarts and new pods do not help.
 * Normally the job's commands exit with a failure, and the controller then retries or fails the job as it would without
 * Fusebox. {@link Exits} carries the decision out.
 *
 * @param rule the rule of the {@link RecoveryTable} that has decided it
 * @param why one sentence for the event and the pods' logs
 */
public record HandOver(Rule<?, ?> rule, Manner manner, String why) implements Remedy {

    /** The exit code that says that Fusebox has given the job up, in workloads that declare it fatal. */
    public static final int GIVEN_UP_CODE = 119;

    /** Which commands end, and in which order. */
    enum Manner {
        /** All commands that have run exit. */
        ALL_EXIT,
        /**
         * The command that caused the failure exits first. Its exit code forbids a retry, and a controller acts on the
         * first exit that it sees.
         */
        CAUSE_EXITS_FIRST,
        /**
         * If the controller would replace only the pod that keeps failing, only its command exits, so that the others
         * spend no retries. Otherwise all exit.
         */
        CAUSE_MAY_EXIT_ALONE,
        /**
         * Pods that still wait for their command's first start exit too, because they take up room that new pods need.
         */
        WAITERS_EXIT,
        /**
         * All supervisors exit with {@link #GIVEN_UP_CODE}, so that the workload ends. That includes those of new pods,
         * because after a killed container, the controller may have recreated all pods already.
         */
        FINAL,
        /** No command exits, because restarting all together may be what fails. Each goes on as without Fusebox. */
        ALL_RUN_ON
    }

    @Override
    public Rung rung() {
        return Rung.HAND_OVER;
    }
}
