package dev.fusebox.operator.kubernetes.requests;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Locks a node through the Lease {@code node-<name>} in the namespace {@code medik8s-leases}, which operators that
 * repair nodes use for mutual exclusion (github.com/medik8s/common, package lease). Without that namespace the lock is
 * not used.
 */
public final class NodeRepairLock {
    /** The result of an attempt to take the lock. */
    public enum State {
        NOT_USED,
        HELD,
        HELD_BY_OTHER,
        UNKNOWN
    }

    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/medik8s-leases/leases";
    private static final int DURATION_SECONDS = 60;

    private final ApiRequests requests;
    private final String holder;
    private final Supplier<Instant> wall;

    NodeRepairLock(ApiRequests requests, String holder, Supplier<Instant> wall) {
        this.wall = wall;
        this.requests = requests;
        this.holder = holder;
    }

    /** Takes or renews the lock. */
    public State acquire(String node) {
        Reply now = requests.get(path(node));
        if (now.good()) {
            String version = now.body().at("/metadata/resourceVersion").asText();
            return heldByOther(now.body())
                    ? State.HELD_BY_OTHER
                    : hold(requests.put(path(node), lease(node, version)).answer());
        }
        int namespace = requests.get("/api/v1/namespaces/medik8s-leases").code();
        if (namespace == HttpURLConnection.HTTP_NOT_FOUND) {
            return State.NOT_USED;
        }
        // A Lease that cannot be read may still exist.
        return now.code() == HttpURLConnection.HTTP_NOT_FOUND && namespace == HttpURLConnection.HTTP_OK
                ? hold(requests.post(LEASES, lease(node, "")).answer())
                : State.UNKNOWN;
    }

    /** Gives the lock back, if this replica holds it. */
    public void release(String node) {
        Reply now = requests.get(path(node));
        if (now.good() && now.body().at("/spec/holderIdentity").asText().equals(holder)) {
            String version = now.body().at("/metadata/resourceVersion").asText();
            requests.delete(path(node), Map.of("preconditions", Map.of("resourceVersion", version)));
        }
    }

    private static State hold(Answer answer) {
        return switch (answer) {
            case DONE -> State.HELD;
            case CONFLICT -> State.HELD_BY_OTHER;
            case FORBIDDEN, ABSENT, REFUSED, THROTTLED, NOT_ADMITTED, UNCERTAIN -> State.UNKNOWN;
        };
    }

    /**
     * Returns whether another operator holds the Lease. Compares wall clocks, as the Lease's other users do, and allows
     * twice the duration so as not to displace a live holder.
     */
    private boolean heldByOther(JsonNode lease) {
        String other = lease.at("/spec/holderIdentity").asText();
        if (other.isEmpty() || other.equals(holder)) {
            return false;
        }
        try {
            Instant renewed = Instant.parse(lease.at("/spec/renewTime").asText());
            long seconds = lease.at("/spec/leaseDurationSeconds").asLong(DURATION_SECONDS);
            return wall.get().isBefore(renewed.plusSeconds(2 * seconds));
        } catch (DateTimeParseException damaged) {
            return true;
        }
    }

    /** Builds the Lease object; an empty version means a new Lease. */
    private Map<String, Object> lease(String node, String resourceVersion) {
        String now = wall.get().truncatedTo(ChronoUnit.MICROS).toString();
        Map<String, String> metadata = resourceVersion.isEmpty()
                ? Map.of("name", "node-" + node)
                : Map.of("name", "node-" + node, "resourceVersion", resourceVersion);
        Map<String, Object> spec = Map.of(
                "holderIdentity", holder,
                "leaseDurationSeconds", DURATION_SECONDS,
                "acquireTime", now,
                "renewTime", now);
        return Map.of("apiVersion", "coordination.k8s.io/v1", "kind", "Lease", "metadata", metadata, "spec", spec);
    }

    private static String path(String node) {
        return LEASES + "/node-" + node;
    }
}
