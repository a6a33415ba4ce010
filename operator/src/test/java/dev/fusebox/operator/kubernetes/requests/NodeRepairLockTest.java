package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.requests.ApiRequests.Reply;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests mutual exclusion on a node through the Lease that repair operators share. */
class NodeRepairLockTest {
    private static final String NAMESPACE = "/api/v1/namespaces/medik8s-leases";
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final ApiServerModel server = new ApiServerModel();

    private NodeRepairLock of(String holder, Instant now) {
        return new NodeRepairLock(server, holder, () -> now);
    }

    private void others() {
        server.send("POST", "/api/v1/namespaces", "", "{\"metadata\":{\"name\":\"medik8s-leases\"}}");
    }

    @Test
    void nodeLockIsNotUsedWhenTheSharedLeaseNamespaceDoesNotExist() {
        assertThat(of("a", NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.NOT_USED);
    }

    @Test
    void nodeLockHasOneHolderUntilReleasedOrUnrenewedForTwiceItsDuration() {
        others();
        assertThat(of("a", NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD);
        assertThat(of("a", NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD);
        assertThat(of("b", NOW.plusSeconds(119)).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD_BY_OTHER);
        assertThat(of("b", NOW.plusSeconds(120)).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD);
        of("a", NOW).release("n1");
        assertThat(of("a", NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD_BY_OTHER);
        of("b", NOW).release("n1");
        assertThat(of("a", NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.HELD);
    }

    /** By the codes with which the API server answers for the Lease and for its namespace. */
    @ParameterizedTest
    @CsvSource({
        "403,200,UNKNOWN",
        "403,403,UNKNOWN",
        "404,403,UNKNOWN",
        "500,200,UNKNOWN",
        "0,0,UNKNOWN",
        "403,404,NOT_USED"
    })
    void nodeLockIsUnknownWhenItsLeaseOrNamespaceCannotBeRead(int lease, int namespace, NodeRepairLock.State hold) {
        Map<String, Integer> codes = Map.of(NAMESPACE, namespace);
        ApiRequests requests =
                (method, path, type, body) -> new Reply(codes.getOrDefault(path, lease), MissingNode.getInstance());
        assertThat(new NodeRepairLock(requests, "a", () -> NOW).acquire("n1")).isEqualTo(hold);
    }

    @Test
    void nodeLockIsUnknownWhenItsLeaseCannotBeWritten() {
        others();
        ApiRequests requests = (method, path, type, body) -> method.equals("GET")
                ? server.send(method, path, type, body)
                : new Reply(403, MissingNode.getInstance());
        assertThat(new NodeRepairLock(requests, "a", () -> NOW).acquire("n1")).isEqualTo(NodeRepairLock.State.UNKNOWN);
    }
}
