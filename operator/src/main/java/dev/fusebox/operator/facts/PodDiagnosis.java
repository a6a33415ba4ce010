package dev.fusebox.operator.facts;

/**
 * A problem with the set-up of a pod, which the group's conditions name.
 *
 * @param text the cause and its remedy, without the pod's name
 */
public record PodDiagnosis(Kind kind, String text) {
    /** What the problem means for the pod. */
    public enum Kind {
        /** The pod has no agent, or its agent cannot run. */
        NO_AGENT,
        /** The pod cannot start, because its command is fusebox-run and it has no agent. */
        NEEDS_AGENT,
        /** The pod is on a node, but its agent's container does not run. */
        AGENT_NOT_RUNNING,
        /** The operator issues certificates, but the pod's agent cannot get one, and so cannot attach. */
        NO_CERTIFICATE,
        /** The pod takes no part in its group's intact epoch. */
        NOT_PRESENT,
        /** The latest end of one container. Its text differs from that of the end before. */
        CONTAINER_ENDED,
        /** The pod fits no node. */
        UNSCHEDULABLE,
        /** A scheduling gate holds the pod back, as while it waits for Kueue. */
        GATED,
        /** The clock of the pod's node is so far off that certificates are rejected. */
        WRONG_CLOCK,
        /** The pod would be Guaranteed without the agent. */
        LOWER_QOS_CLASS,
        /** Restarts in place count against the backoffLimit of the pod's Job. */
        COUNTED_RESTARTS,
        /** A liveness probe keeps running while fusebox-run restarts the command. */
        LIVENESS_PROBE,
        /** The pod's label asks for fusebox-run, but its command runs without it. */
        NOT_WRAPPED,
        /** The pod's label names the profile serving, but its agent has no readiness probe. */
        NO_READINESS_PROBE,
        /** Another container is wrapped than those that hold the pod's devices. */
        DEVICES_NOT_WRAPPED,
        /** No container is wrapped, and the application's is not one of those that hold the devices. */
        DEVICES_NOT_WATCHED,
        /** The label has wrapped the first of several containers, and nothing shows that it runs the job. */
        WRAPPED_BY_GUESS,
        /** A container that holds devices has ended in failure, and does not run again yet. */
        DEVICE_CONTAINER_FAILED
    }

    /** Returns the text up to its first semicolon. */
    public String cause() {
        return text.split("; ", 2)[0];
    }

    /** Returns the text after its first semicolon; empty if it has none. */
    public String remedy() {
        return text.substring(Math.min(text.length(), cause().length() + 2));
    }
}
