package dev.fusebox.operator.health.job.barrier;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A pod that keeps a job from starting its next epoch, with the reason that the group's status and the pods' logs show.
 * Either the pod's command may still run from the last epoch, or its supervisor is not yet ready to start the next one.
 * The operator learns both from the pod's agent.
 *
 * @param name the pod's name, or a phrase that stands for deleted pods that only an earlier leader of the operator knew
 */
public record AwaitedPod(String name, Reason reason) {
    /** Why a pod is awaited. */
    enum Reason {
        /** The pod's agent reports that the command runs, and the time for ending it has not run out. */
        ENDING("the command of the last epoch is still ending", true),
        /** The pod's agent reports that the command runs, although the supervisor must have sent SIGKILL by now. */
        SLOW_TO_END("the command has outlasted its --grace; see the pod's log", false),
        /** The pod is being deleted, and its grace period has not run out. */
        TERMINATING("the pod terminates, and its command may save until the deletion deadline", true),
        /**
         * The pod is out of contact. Its supervisor kills the command by itself a fixed time after the last contact
         * (the fence time), which has not yet passed.
         */
        FENCED("the command may still run, until the fence time has passed", true),
        /**
         * The pod is out of contact, and no other member has reported that it ended the epoch, which would force this
         * pod's command to end too. The pods may be cut off from the operator together, and still be working.
         */
        UNWITNESSED(
                "the command may still run, and no member can tell; delete the pod by force once it has ended", true),
        NOT_STARTED("the application's container has not started", true),
        NOT_REPORTED("fusebox-run has not reported to the agent", false),
        PAUSED("fusebox-run pauses after repeated failures", true);

        private final String text;
        /**
         * A supervisor gives up when no epoch begins within its option {@code --wait}. If true, time spent waiting for
         * this reason does not count against that limit.
         */
        private final boolean exemptFromWait;

        Reason(String text, boolean exemptFromWait) {
            this.text = text;
            this.exemptFromWait = exemptFromWait;
        }
    }

    /** Returns whether the command still runs, although its supervisor must have killed it. */
    public boolean outlivesItsKill() {
        return reason == Reason.SLOW_TO_END;
    }

    /**
     * Returns whether the supervisors' timeout {@code --wait} is suspended. One pod with an exempt reason is enough.
     */
    static boolean isExemptFromWait(List<AwaitedPod> pods) {
        return pods.stream().anyMatch(pod -> pod.reason.exemptFromWait);
    }

    /** Returns the pods' sorted names, grouped by the text of their reason. */
    public static Map<String, List<String>> byReason(List<AwaitedPod> pods) {
        return pods.stream()
                .sorted(Comparator.comparing(AwaitedPod::reason).thenComparing(AwaitedPod::name))
                .collect(Collectors.groupingBy(
                        pod -> pod.reason.text,
                        LinkedHashMap::new,
                        Collectors.mapping(AwaitedPod::name, Collectors.toList())));
    }
}
