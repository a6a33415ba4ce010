package dev.fusebox.operator.health.job.pace;

import java.util.Optional;

/**
 * A pod that may slow its job down.
 *
 * @param pod its name
 * @param evidence a sentence for users
 * @param slowsJob whether the job became slower together with the evidence; empty while that is unknown
 */
public record Suspect(String pod, String node, Kind kind, String evidence, Optional<Boolean> slowsJob) {
    /** The kinds of evidence, the strongest first. The status stores the names. */
    public enum Kind {
        /** A link of the pod is narrower or slower than that of most pods with the same devices. */
        DEGRADED_LINK,
        /** The pod's node has one of the group's {@code nodeConditions}. */
        NODE_CONDITION,
        /** A rank of the pod spends more time outside collectives than it used to. */
        MORE_WORK,
        /** The pod's node is the only one that joined the job when its pace fell. */
        NEW_NODE;

        /** Returns whether the evidence is a fact about the node, and so may make the pod leave. */
        boolean isAboutNode() {
            return this == DEGRADED_LINK || this == NODE_CONDITION;
        }
    }

    /** Returns whether the job has kept its pace with this evidence, so that a slowdown has another cause. */
    public boolean isHarmless() {
        return slowsJob.equals(Optional.of(false));
    }

    public boolean isProved() {
        return slowsJob.orElse(false);
    }

    Suspect judged(boolean slows) {
        return new Suspect(pod, node, kind, evidence, Optional.of(slows));
    }
}
