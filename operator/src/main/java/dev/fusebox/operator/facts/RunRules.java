package dev.fusebox.operator.facts;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * What a pod's workload means for the command that a label wraps, and for the pod's replacement.
 *
 * @param noGroup why the pod gets no group, or why its group cannot form any more
 * @param size the number of pods that run together; 0 if it is unknown
 * @param watchedOnly whether Fusebox restarts no commands of this kind of workload
 * @param forbidsRetry whether the workload ends at the first failure of this pod's program
 * @param holdsUpPeers whether the controller lets other pods wait until this one is ready
 * @param endsAlone whether the controller acts on this pod's success while other members still run
 * @param failsAlone whether the workload lets the other pods finish after this one has failed for good
 * @param fatalCodes the exit codes after which the workload wants no retry
 * @param recreatesAllPods whether the controller answers a failure of this pod with new pods for all members
 * @param workloadBegan when the workload was created or last resumed; empty if it is unknown
 */
public record RunRules(
        Optional<NoGroup> noGroup,
        int size,
        WorkloadState state,
        boolean watchedOnly,
        boolean forbidsRetry,
        boolean holdsUpPeers,
        boolean endsAlone,
        boolean failsAlone,
        Set<Integer> fatalCodes,
        boolean recreatesAllPods,
        NewPodRules newPod,
        Optional<Instant> workloadBegan) {
    /** What the owner of a workload that {@link #forbidsRetry} can do. */
    public static final String HOW_TO_GET_RESTARTS =
            "If the program resumes, allow retries, or add --restarts=3 to fusebox.dev/run-options.";

    /** The rules of a pod whose workload was not read. */
    public static final RunRules NONE = new RunRules(
            Optional.empty(),
            0,
            WorkloadState.UNKNOWN,
            false,
            false,
            false,
            false,
            false,
            Set.of(),
            false,
            NewPodRules.UNKNOWN,
            Optional.empty());

    /**
     * Why a pod gets no group.
     *
     * @param why whole sentences
     * @param asideFromNanos the monotonic time from which its command runs without one; empty if it keeps waiting
     */
    public record NoGroup(String why, Optional<Long> asideFromNanos) {
        public boolean stepsAside(long nowNanos) {
            return asideFromNanos.filter(from -> nowNanos - from >= 0).isPresent();
        }
    }

    /** Returns the rules of a pod without {@code fusebox-run}, whose controller recreates all pods when one is lost. */
    public static RunRules ofRecreatedPod(NewPodRules.Placement placement) {
        NewPodRules newPod = new NewPodRules(Long.MAX_VALUE, Long.MAX_VALUE, false, placement, 0, false);
        return new RunRules(
                Optional.empty(),
                0,
                WorkloadState.UNKNOWN,
                false,
                false,
                false,
                false,
                false,
                Set.of(),
                true,
                newPod,
                Optional.empty());
    }

    public RunRules with(Optional<NoGroup> reason) {
        return new RunRules(
                reason,
                size,
                state,
                watchedOnly,
                forbidsRetry,
                holdsUpPeers,
                endsAlone,
                failsAlone,
                fatalCodes,
                recreatesAllPods,
                newPod,
                workloadBegan);
    }
}
