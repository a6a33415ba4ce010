package dev.fusebox.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Most pods of a cluster are in no group, so the operator must keep little of each. */
class ForeignPodsTest {
    private static final int PODS = 20_000;
    private static final int MEGABYTE = 1 << 20;

    private final MetadataStore<Pod> prints = new MetadataStore<>(Pod::new);
    private final ClusterFacts facts = new ClusterFacts();

    /** As a Deployment's pods are, with what controllers, meshes and kubelets write into them. */
    private static Pod pod(int number) {
        int deployment = number / 20;
        return Serialization.unmarshal("""
                apiVersion: v1
                kind: Pod
                metadata:
                  name: shop-frontend-%1$d-7d4b9c6f5d-%2$05d
                  namespace: team-%3$d
                  uid: 0b6f3c9a-7e1d-4c55-9f1e-%2$012d
                  resourceVersion: '%2$d'
                  labels:
                    app.kubernetes.io/name: shop-frontend-%1$d
                    app.kubernetes.io/instance: shop-frontend-%1$d
                    app.kubernetes.io/version: 4.17.2
                    app.kubernetes.io/component: frontend
                    app.kubernetes.io/part-of: shop
                    app.kubernetes.io/managed-by: Helm
                    helm.sh/chart: shop-frontend-1.9.%3$d
                    pod-template-hash: 7d4b9c6f5d
                  ownerReferences:
                  - {apiVersion: apps/v1, kind: ReplicaSet, name: shop-frontend-%1$d-7d4b9c6f5d, uid: 5a1c7a34-30ee-4d6f-a9a0-%1$012d, controller: true}
                spec:
                  nodeName: ip-10-0-%3$d-17.eu-central-1.compute.internal
                  containers: [{name: app, image: example.com/shop:4.17.2}]
                status:
                  phase: Running
                  podIP: 10.0.%3$d.17
                  conditions: [{type: Ready, status: 'True'}]
                  containerStatuses: [{name: app, restartCount: 0, state: {running: {}}}]
                """.formatted(deployment, number, number % 200), Pod.class);
    }

    private static long usedMegabytes() {
        for (int i = 0; i < 3; i++) {
            System.gc();
        }
        return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) / MEGABYTE;
    }

    @Test
    @Tag("long")
    void operatorCachesTwentyThousandUnrelatedPodsInUnder100Mib() {
        pod(0);
        long before = usedMegabytes();
        for (int i = 0; i < PODS; i++) {
            Pod pod = pod(i);
            prints.put(prints.getKey(pod), pod);
            facts.pod(PodReader.fact(pod));
        }
        long used = usedMegabytes() - before;
        System.out.println("kept of " + PODS + " pods: " + used + " MiB");
        // What else this process frees meanwhile is counted, too: far below the operator's limit is what matters.
        assertThat(used).isLessThan(100);
        assertThat(prints.size()).isEqualTo(PODS);
    }
}
