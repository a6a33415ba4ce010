package dev.fusebox.operator.health.barrier;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A pod for which the next epoch waits. */
public record AwaitedPod(String name, Reason reason) {
    /** Why a pod is awaited. */
    enum Reason {
        ENDING("the command of the last epoch is still ending", true),
        SLOW_TO_END("the command has outlasted its --grace; see the pod's log", false),
        TERMINATING("the pod terminates, and its command may save until the deletion deadline", true),
        FENCED("the command may still run, until the fence time has passed", true),
        UNWITNESSED(
                "the command may still run, and no member can tell; delete the pod by force once it has ended", true),
        NOT_STARTED("the application's container has not started", true),
        NOT_REPORTED("fusebox-run has not reported to the agent", false),
        PAUSED("fusebox-run pauses after repeated failures", true);

        private final String text;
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

    /** Returns whether the wait for these pods does not count against a supervisor's {@code --wait}. */
    static boolean isExemptFromWait(List<AwaitedPod> pods) {
        return pods.stream().anyMatch(pod -> pod.reason.exemptFromWait);
    }

    /** Returns the pods' names, sorted and by the text of their reason. */
    public static Map<String, List<String>> byReason(List<AwaitedPod> pods) {
        return pods.stream()
                .sorted(Comparator.comparing(AwaitedPod::reason).thenComparing(AwaitedPod::name))
                .collect(Collectors.groupingBy(
                        pod -> pod.reason.text,
                        LinkedHashMap::new,
                        Collectors.mapping(AwaitedPod::name, Collectors.toList())));
    }
}
