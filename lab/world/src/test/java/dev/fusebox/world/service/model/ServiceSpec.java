package dev.fusebox.world.service.model;

import java.util.ArrayList;
import java.util.List;

/** What the owner of a service has written into its manifests, and how its server starts. */
public record ServiceSpec(
        Kind kind,
        int members,
        Start start,
        Readiness readiness,
        Budget budget,
        Group group,
        Setting setting,
        Shape shape) {
    public ServiceSpec(
            Kind kind, int members, Start start, Readiness readiness, Budget budget, Group group, Setting setting) {
        this(kind, members, start, readiness, budget, group, setting, Shape.PLAIN);
    }

    public ServiceSpec(Kind kind, int members, Start start, Readiness readiness, Budget budget, Group group) {
        this(kind, members, start, readiness, budget, group, new Setting(false, false, 0));
    }

    /**
     * What decides how soon the clients feel a change.
     *
     * @param hasPrimary whether a second Service selects only the pod with the ordinal 0
     * @param detectsQuickly whether the group has the default timings of detection and check.
     *     Heartbeats take much of a run's time, so they are otherwise ten times slower
     * @param watchLagSeconds how long a kubelet that has regained the API server needs to see a changed condition
     */
    public record Setting(boolean hasPrimary, boolean detectsQuickly, int watchLagSeconds) {}

    /** The workload's kind, and a StatefulSet's podManagementPolicy. */
    public enum Kind {
        ORDERED_STATEFUL_SET,
        PARALLEL_STATEFUL_SET,
        DEPLOYMENT,
        DAEMON_SET
    }

    /**
     * How a member starts.
     *
     * @param initSeconds the time of its init container; 0 if it has none
     * @param loadSeconds the time from the start of the server's container until the server listens
     * @param probeSeconds the time that its startup probe allows; 0 if it has none
     * @param needsQuorum whether the server listens only when a quorum of the other members has loaded too
     */
    public record Start(int initSeconds, int loadSeconds, int probeSeconds, boolean needsQuorum) {
        public boolean hasProbe() {
            return probeSeconds > 0;
        }
    }

    /** The readiness probe. */
    public enum Readiness {
        /** A request with the timeout of the group's check. */
        STRICT(2, 3),
        /** A request that a slow member still answers in time. */
        PATIENT(5, 3),
        /** A connection, which a hung member still accepts. */
        PORT(1, 3),
        /** A request that a slow member answers in time, at Kubernetes' default period. */
        RARE(5, 10);

        final int timeoutSeconds;
        final int periodSeconds;

        Readiness(int timeoutSeconds, int periodSeconds) {
            this.timeoutSeconds = timeoutSeconds;
            this.periodSeconds = periodSeconds;
        }
    }

    /** The PodDisruptionBudget. */
    public enum Budget {
        NONE,
        /** minAvailable is a quorum of the first members. */
        QUORUM,
        /** maxUnavailable is 1. */
        ONE_AT_A_TIME,
        /** maxUnavailable is 1, and unhealthyPodEvictionPolicy is AlwaysAllow. */
        ONE_OR_UNHEALTHY,
        /** maxUnavailable is 0. */
        NO_DISRUPTION
    }

    /**
     * The FailureGroup, in mode Enforce. All other fields of its remediation have their defaults.
     *
     * @param checks whether it has an application check
     * @param evicts whether podAction is Evict instead of Restart
     * @param restartRule whether the agent's container has the rule for a restart in place
     * @param cordons whether nodeAction is Cordon instead of None
     * @param allowsStorms whether maxUnhealthy is 100%, instead of the default that allows one failed member
     */
    public record Group(
            boolean checks,
            boolean evicts,
            boolean restartRule,
            boolean cordons,
            boolean allowsStorms,
            int patienceSeconds) {
        public static final int DEFAULT_PATIENCE_SECONDS = 30;

        /** The period of the check, and also its timeout. */
        public static final int CHECK_SECONDS = 2;

        public static final int CHECK_FAILURES = 3;

        /** Returns the spec. */
        String json(boolean detectsQuickly, boolean actsOnPeersOnly) {
            List<String> detection = new ArrayList<>();
            String check = "'httpGet':{'port':" + Server.PORT + ",'path':'/healthz'}";
            if (!detectsQuickly) {
                detection.add("""
                        'heartbeatIntervalMilliseconds':2000,'timeoutMilliseconds':5000,
                        'suspicionTimeoutMilliseconds':2000,'unresponsiveTimeoutMilliseconds':3000""");
                check += ",'periodMilliseconds':%1$d,'timeoutMilliseconds':%1$d,'failureThreshold':%2$d"
                        .formatted(1_000 * CHECK_SECONDS, CHECK_FAILURES);
            }
            if (checks) {
                detection.add("'application':{" + check + "}");
            }
            return """
                    {'selector':{'matchLabels':{'app':'%s'}},'minMembers':2,'detection':{%s},
                     'remediation':{'mode':'Enforce','podAction':'%s','nodeAction':'%s','patienceSeconds':%d,
                     'actOnPeersOnly':%b%s}}
                    """.formatted(
                            Service.NAME,
                            String.join(",", detection),
                            evicts ? "Evict" : "Restart",
                            cordons ? "Cordon" : "None",
                            patienceSeconds,
                            actsOnPeersOnly,
                            allowsStorms ? ",'maxUnhealthy':'100%'" : "");
        }
    }

    public boolean isStatefulSet() {
        return kind == Kind.ORDERED_STATEFUL_SET || kind == Kind.PARALLEL_STATEFUL_SET;
    }

    /** Returns whether a member's new pod has its index and its volume, and comes only when the old pod has gone. */
    public boolean hasStableMembers() {
        return kind != Kind.DEPLOYMENT;
    }

    /** Returns the time that the owner has given a start of the server's container. */
    public int allowedStartSeconds() {
        return start.hasProbe() ? start.probeSeconds() : group.patienceSeconds();
    }
}
