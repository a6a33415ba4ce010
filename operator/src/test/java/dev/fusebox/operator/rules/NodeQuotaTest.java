package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeQuotaTest {
    /** Lets the namespaces, one after the other, take all nodes that they get, and returns the holder of each. */
    private static List<String> takenBy(int poolSize, String... namespaces) {
        List<String> holders = new ArrayList<>();
        for (String namespace : namespaces) {
            while (holders.size() <= poolSize && new NodeQuota(poolSize).allows(namespace, holders)) {
                holders.add(namespace);
            }
        }
        return holders;
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 2", "2, 1, 2", "8, 2, 3", "140, 7, 14", "1000, 50, 100"})
    void quotaGrowsWithThePool(int poolSize, int forOne, int forAll) {
        assertThat(takenBy(poolSize, "a")).hasSize(forOne);
        assertThat(takenBy(poolSize, "a", "b", "c", "d")).hasSize(forAll);
    }

    @Test
    void oneNamespaceNeitherClosesAPoolNorFillsItsQuota() {
        assertThat(IntStream.rangeClosed(2, 1_000)).allSatisfy(poolSize -> {
            List<String> holders = takenBy(poolSize, "a");
            assertThat(holders).hasSizeBetween(1, poolSize - 1);
            assertThat(new NodeQuota(poolSize).allows("b", holders)).isTrue();
        });
    }

    @Test
    void poolHasNeitherControlPlaneNodesNorThoseOfAnotherKind() {
        Scene controlPlane = new Scene();
        controlPlane.controlPlane = true;
        NodeFact worker = new Scene().nodeFact();
        List<NodeFact> nodes = List.of(worker, worker, controlPlane.nodeFact());

        assertThat(NodeQuota.of(worker.standing().pool(), nodes).poolSize()).isEqualTo(2);
        assertThat(NodeQuota.of("another", nodes).poolSize()).isZero();
    }
}
