package dev.fusebox.operator.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.operator.kubernetes.TestingApi;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import dev.fusebox.operator.kubernetes.watches.RbacPermission;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, unit = TimeUnit.SECONDS)
class KubernetesLeaseTest {
    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/fusebox-system/leases";
    private static final String LEASE = LEASES + "/fusebox-operator";

    private final DeniedPermissions rights = new DeniedPermissions(missing -> {});
    private final Clock wall = Clock.fixed(Instant.parse("2026-01-02T03:04:05Z"), ZoneOffset.UTC);
    private TestingApi api;
    private KubernetesClient client;
    private KubernetesLease lease;

    @BeforeEach
    void listen() throws IOException {
        api = new TestingApi();
        client = api.client();
        lease = new KubernetesLease(client, "fusebox-system", rights, wall);
    }

    @AfterEach
    void stop() {
        client.close();
        api.close();
    }

    private static LeaseRecord claim(String holder, long term) {
        return new LeaseRecord(holder, holder + ":7443", "token-" + term, term, "");
    }

    @Test
    void leaderLeaseCanBeCreatedReadAndReplaced() throws Exception {
        assertThat(lease.read()).isEmpty();
        LeaseRecord first = lease.write(claim("a", 1), Optional.empty()).orElseThrow();
        assertThat(first).isEqualTo(new LeaseRecord("a", "a:7443", "token-1", 1, first.version()));
        assertThat(api.get(LEASE).orElseThrow().<Integer>get("spec", "leaseDurationSeconds"))
                .as("what a replica of 0.6.0 waits")
                .isEqualTo(7);
        assertThat(lease.read()).contains(first);
        LeaseRecord second =
                lease.write(claim("b", 2), Optional.of(first.version())).orElseThrow();
        assertThat(second.version()).isNotEqualTo(first.version());
        assertThat(lease.read()).contains(second);
    }

    @Test
    void leaderLeaseWriteFailsIfAnotherReplicaWroteFirst() throws Exception {
        LeaseRecord first = lease.write(claim("a", 1), Optional.empty()).orElseThrow();
        assertThat(lease.write(claim("b", 1), Optional.empty())).isEmpty();
        lease.write(claim("a", 1), Optional.of(first.version()));
        assertThat(lease.write(claim("b", 2), Optional.of(first.version()))).isEmpty();
    }

    @Test
    void updateOfADeletedLeaderLeaseFails() throws Exception {
        assertThat(lease.write(claim("a", 1), Optional.of("7"))).isEmpty();
    }

    @Test
    void leaderLeaseWrittenWithoutAHolderIsReadAsReleased() throws Exception {
        LeaseRecord first = lease.write(claim("a", 1), Optional.empty()).orElseThrow();
        lease.write(new LeaseRecord("", "", "", 1, ""), Optional.of(first.version()));
        assertThat(lease.read().orElseThrow().released()).isTrue();
    }

    @Test
    void forbiddenLeaderLeaseCreationNamesTheMissingPermission() {
        api.forbidden.add("create " + LEASES);
        assertThatThrownBy(() -> lease.write(claim("a", 1), Optional.empty()))
                .isInstanceOf(LeaseStore.Unavailable.class);
        assertThat(rights.missing())
                .containsExactly(new RbacPermission("create", "leases.coordination.k8s.io", "fusebox-system"));
        assertThat(rights.missing().get(0).text())
                .isEqualTo("create leases.coordination.k8s.io in namespace fusebox-system");
        assertThat(api.get(LEASE)).isEmpty();
    }

    @Test
    void unreachableApiServerIsNotReportedAsAMissingLeasePermission() {
        api.close();
        assertThatThrownBy(() -> lease.read()).isInstanceOf(LeaseStore.Unavailable.class);
        assertThat(rights.missing()).isEmpty();
    }
}
