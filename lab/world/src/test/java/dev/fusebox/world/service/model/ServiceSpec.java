package dev.fusebox.world.service.model;

/** What the owner of a service has written into its manifests, and how its server starts. */
public record ServiceSpec(Kind kind, int members, Start start, Readiness readiness, Budget budget, Group group) {
    /** The workload's kind, and a StatefulSet's podManagementPolicy. */
    public enum Kind {
        ORDERED_STATEFUL_SET,
        PARALLEL_STATEFUL_SET,
        DEPLOYMENT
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
        STRICT(2),
        /** A request that a slow member still answers in time. */
        PATIENT(5),
        /** A connection, which a hung member still accepts. */
        PORT(1);

        final int timeoutSeconds;

        Readiness(int timeoutSeconds) {
            this.timeoutSeconds = timeoutSeconds;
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

        /** Returns the spec. Heartbeats take much of a run's time, so they are ten times slower than by default. */
        String json() {
            String check = """
                    ,'application':{'httpGet':{'port':8080,'path':'/healthz'},'periodMilliseconds':%1$d,
                      'timeoutMilliseconds':%1$d,'failureThreshold':%2$d}""".formatted(1_000 * CHECK_SECONDS, CHECK_FAILURES);
            return """
                    {'selector':{'matchLabels':{'app':'%s'}},'minMembers':2,
                     'detection':{'heartbeatIntervalMilliseconds':2000,'timeoutMilliseconds':5000,
                      'suspicionTimeoutMilliseconds':2000,'unresponsiveTimeoutMilliseconds':3000%s},
                     'remediation':{'mode':'Enforce','podAction':'%s','nodeAction':'%s','patienceSeconds':%d%s}}
                    """.formatted(
                            Service.NAME,
                            checks ? check : "",
                            evicts ? "Evict" : "Restart",
                            cordons ? "Cordon" : "None",
                            patienceSeconds,
                            allowsStorms ? ",'maxUnhealthy':'100%'" : "");
        }
    }

    public boolean isStatefulSet() {
        return kind != Kind.DEPLOYMENT;
    }

    /** Returns the time that the owner has given a start of the server's container. */
    public int allowedStartSeconds() {
        return start.hasProbe() ? start.probeSeconds() : group.patienceSeconds();
    }
}
