package dev.fusebox.operator.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.Recording;
import dev.fusebox.operator.kubernetes.TestingApi;
import dev.fusebox.operator.kubernetes.watches.DeniedPermissions;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class ReleasedLeaseTest {
    @ParameterizedTest
    @MethodSource("dev.fusebox.operator.Recording#all")
    void leadersLeaseOfEachReleaseKeepsItsHolderAddressAndTerm(Recording recording) throws Exception {
        try (TestingApi api = new TestingApi();
                KubernetesClient client = api.client()) {
            for (var object : recording.objects("operator").entrySet()) {
                api.put(object.getKey(), object.getValue().toString());
            }

            LeaseRecord read = new KubernetesLease(
                            client, "system", new DeniedPermissions(denied -> {}), Clock.systemUTC())
                    .read()
                    .orElseThrow();

            String token = recording.isSince("0.3.0") ? "a token" : "";
            assertThat(read).isEqualTo(new LeaseRecord("one", "10.0.0.9:7443", token, 7, read.version()));
        }
    }
}
