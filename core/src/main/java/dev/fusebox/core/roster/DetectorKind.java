package dev.fusebox.core.roster;

/** Which failure detector observers run: {@code spec.detection.detector}. */
public enum DetectorKind {
    /** Sends requests and counts missed replies. */
    PING("Ping"),

    /** Heartbeats with a fixed deadline. */
    HEARTBEAT_DEADLINE("HeartbeatDeadline"),

    /** A level of suspicion from the distribution of inter-arrival times. */
    PHI_ACCRUAL("PhiAccrual"),

    /** Expected arrival by sequence numbers, plus a margin. */
    CHEN_ESTIMATE("ChenEstimate"),

    /** Timeout-free counters, raised by heartbeats that carry their path. */
    HEARTBEAT_PATH("HeartbeatPath"),

    /** Counters spread by gossip. */
    GOSSIP_COUNTER("GossipCounter");

    private final String specName;

    DetectorKind(String specName) {
        this.specName = specName;
    }

    /** Returns the name used in the spec. */
    public String specName() {
        return specName;
    }
}
