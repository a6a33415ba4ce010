package dev.fusebox.operator.rules;

import java.util.List;
import java.util.OptionalLong;

/**
 * What is known about a member now, apart from its Pod and Node.
 *
 * @param detachedSeconds since the agent lost its stream to the operator; empty while it has one
 * @param liveNeighbour whether any member on the node, this one included, answers its peers or the operator
 * @param failedSeconds since the failure, or since the application's last start or its node's return if that is later
 */
public record Evidence(
        SelfReport selfReport,
        Probes probes,
        OptionalLong detachedSeconds,
        Lease lease,
        boolean liveNeighbour,
        long failedSeconds,
        Silence silence) {
    /** What earlier probes have shown. It stays known after the members that sent them are gone. */
    public enum Silence {
        UNCONFIRMED,
        /** A quorum could not reach the member, and there has been no sign of life since. */
        CONFIRMED,
        /** That has lasted for so long that its supervisor must have killed its command. */
        FENCED
    }

    /** What the member's own agent reports. */
    public enum SelfReport {
        NOTHING,
        FAILED,
        RECOVERED,
        /** It survived a burn under fate RestartPods. */
        BURNT
    }

    /**
     * The latest probes of the member, each from another node.
     *
     * @param steady how many of the failing ones have failed for 30 s
     * @param oneZoneOnly whether the members on other nodes span zones, and all failing probes come from one
     */
    public record Probes(int asked, int failing, int steady, boolean oneZoneOnly, boolean reached) {
        /** Returns whether a quorum confirms the failure. */
        public boolean confirmFailure() {
            return !reached && againstQuorum(false).isEmpty();
        }

        /** Returns whether the probes confirm the failure, provided that the pod's node is dead. */
        public boolean confirmFailureOnDeadNode() {
            return !reached && againstQuorum(true).isEmpty();
        }

        /** On a dead node, the expired Lease and the node's condition stand in for the second prober. */
        List<Reason> againstQuorum(boolean nodeIsDead) {
            Obstacles found = new Obstacles();
            found.add(Reason.NO_QUORUM, asked < (nodeIsDead ? 1 : 2));
            found.add(Reason.NO_FRESH_PROBES, 3 * failing < 2 * asked);
            found.add(Reason.ONE_ZONE_ONLY, oneZoneOnly);
            return found.all();
        }
    }

    /** Returns a copy with that silence. */
    public Evidence with(Silence known) {
        return new Evidence(selfReport, probes, detachedSeconds, lease, liveNeighbour, failedSeconds, known);
    }

    /** Returns a copy with those probes. */
    public Evidence with(Probes other) {
        return new Evidence(selfReport, other, detachedSeconds, lease, liveNeighbour, failedSeconds, silence);
    }

    /** Returns whether the member counts against maxUnhealthy. */
    public boolean isUnhealthy() {
        return selfReport == SelfReport.FAILED || (selfReport == SelfReport.NOTHING && !probes.reached());
    }
}
