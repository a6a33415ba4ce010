package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.TaintBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the hard taints of known tools condemn a node. */
class CondemningTaintsTest {
    @ParameterizedTest
    @CsvSource({
        "sagemaker.amazonaws.com/node-health-status, NoSchedule, true",
        "aws-node-termination-handler/spot-itn, NoExecute, true",
        "nvidia.com/gpu-xid-error, PreferNoSchedule, false",
        "nvidia.com/gpu, NoSchedule, false",
        "aws-node-termination-handler/rebalance-recommendation, NoSchedule, false",
        "node.kubernetes.io/unschedulable, NoSchedule, false",
        "fusebox.dev/unreachable, NoSchedule, false"
    })
    void taintCondemnsOnlyWithAKnownKeyAndAHardEffect(String key, String effect, boolean condemns) {
        assertThat(CondemningTaints.condemns(
                        new TaintBuilder().withKey(key).withEffect(effect).build()))
                .isEqualTo(condemns);
    }

    @Test
    void manualListsEveryKey() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/profiles.md"));

        assertThat(CondemningTaints.KEYS).allMatch(key -> page.contains("`" + key + "`"));
    }
}
