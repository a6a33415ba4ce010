package dev.fusebox.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.health.Status;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real client against a small server on the loopback: what it does when it may not watch, and what it keeps. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class ResilientEventSourceTest {
    private static final String NODES = "/api/v1/nodes";
    private static final long HANG_SECONDS = 30;

    private final BlockingQueue<String> lines = new ArrayBlockingQueue<>(1_000);
    private final DeniedPermissions rights = new DeniedPermissions(missing -> lines.add("rights changed"));
    private final AtomicBoolean connected = new AtomicBoolean();
    private TestingApi api;
    private KubernetesClient client;
    private ResilientEventSource<Node> watch;

    @BeforeEach
    void listen() throws IOException {
        api = new TestingApi();
        client = api.client();
        watch = new ResilientEventSource<>(
                Node.class,
                client.nodes(),
                Node::new,
                "",
                "nothing is known of nodes",
                rights,
                node -> lines.add("there " + node.getMetadata().getName() + " "
                        + node.getMetadata().getLabels().get("zone")),
                node -> lines.add("gone " + node.getMetadata().getName() + " "
                        + node.getMetadata().getUid()),
                connected::set);
    }

    @AfterEach
    void stop() {
        watch.stop();
        client.close();
        api.close();
    }

    private void node(String name, String zone) throws IOException {
        node(name, "uid-" + name, zone);
    }

    private void node(String name, String uid, String zone) throws IOException {
        api.put(NODES + "/" + name, """
                apiVersion: v1
                kind: Node
                metadata: {name: %s, uid: %s, labels: {zone: %s}}
                """.formatted(name, uid, zone));
    }

    private String next() throws InterruptedException {
        String line = lines.poll(HANG_SECONDS, TimeUnit.SECONDS);
        if (line == null) {
            throw new AssertionError("nothing came");
        }
        return line;
    }

    @Test
    void watchDeliversListedAddedChangedAndDeletedObjects() throws Exception {
        node("n1", "z1");
        watch.start();
        assertThat(next()).isEqualTo("there n1 z1");
        assertThat(watch.getStatus()).isEqualTo(Status.HEALTHY);
        node("n2", "z2");
        assertThat(next()).isEqualTo("there n2 z2");
        node("n1", "z9");
        assertThat(next()).isEqualTo("there n1 z9");
        api.remove(NODES + "/n1");
        assertThat(next())
                .as("what is kept of an object is enough to say which it was")
                .isEqualTo("gone n1 uid-n1");
    }

    @Test
    void watchReportsAnObjectReplacedUnderItsNameAsDeletedAndAdded() throws Exception {
        node("n1", "z1");
        watch.start();
        assertThat(next()).isEqualTo("there n1 z1");
        node("n1", "another", "z2");
        assertThat(next()).isEqualTo("gone n1 uid-n1");
        assertThat(next()).isEqualTo("there n1 z2");
    }

    @Test
    void kubernetesWatchFetchesALargeInitialListInPages() throws Exception {
        Set<String> missing = new HashSet<>();
        for (int i = 0; i < 2 * ResilientEventSource.PAGE + 1; i++) {
            node("n" + i, "z");
            missing.add("there n" + i + " z");
        }
        watch.start();
        while (!missing.isEmpty()) {
            missing.remove(next());
        }
        assertThat(api.largestPage).isEqualTo((int) ResilientEventSource.PAGE);
    }

    @Test
    void forbiddenListIsReportedAsAMissingPermissionAndResumesOnceGranted() throws Exception {
        node("n1", "z1");
        api.forbidden.add("list " + NODES);
        watch.start();
        assertThat(next()).isEqualTo("rights changed");
        assertThat(rights.missing()).containsExactly(new RbacPermission("list", "nodes", ""));
        assertThat(rights.missing().get(0).text()).isEqualTo("list nodes");
        assertThat(watch.getStatus()).as("nobody waits for it").isEqualTo(Status.UNKNOWN);
        assertThat(connected).isFalse();
        api.forbidden.clear();
        assertThat(next()).isEqualTo("there n1 z1");
        node("n2", "z2");
        assertThat(List.of(next(), next()))
                .as("it is watched again")
                .containsExactlyInAnyOrder("there n2 z2", "rights changed");
        assertThat(rights.missing()).isEmpty();
        assertThat(connected).isTrue();
    }

    @Test
    void forbiddenWatchVerbIsReportedAsAMissingPermission() throws Exception {
        api.forbidden.add("watch " + NODES);
        watch.start();
        assertThat(next()).isEqualTo("rights changed");
        assertThat(rights.missing()).containsExactly(new RbacPermission("watch", "nodes", ""));
        assertThat(connected).isFalse();
    }
}
