package dev.fusebox.world.service.model;

/**
 * The ways in which real charts and clusters differ from the plainest service.
 *
 * @param initRunsOnce whether the init container fails when it finds its own work in the pod's emptyDir
 * @param livenessSeconds the time for which the server's liveness probe may fail; 0 if it has none
 * @param hasRoom whether there are spare nodes. Otherwise each first member has a node, which takes no second one
 * @param mayEvict whether the chart has podActions.enabled
 * @param actsOnPeersOnly whether the group has actOnPeersOnly
 */
public record Shape(
        Companion companion,
        boolean initRunsOnce,
        int livenessSeconds,
        boolean hasRoom,
        boolean mayEvict,
        boolean actsOnPeersOnly) {
    public static final Shape PLAIN = new Shape(Companion.NONE, false, 0, true, true, false);

    /** Where the pod lists a second container without probes, such as a reloader or an exporter. */
    public enum Companion {
        NONE,
        BEFORE_SERVER,
        AFTER_SERVER
    }
}
