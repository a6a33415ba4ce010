package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AgentPodsTest {
    private final AgentPods pods = new AgentPods();

    @Test
    void namespaceIsTrackedWhileItHasAnAgentThatNeedsACertificate() {
        pods.put(new TestingPod("c").in("bank").fact());
        long first = put("a");
        long second = put("b");
        assertThat(second).isGreaterThan(first);
        assertThat(put("b")).as("the same pod, changed").isEqualTo(second);
        pods.remove(new TestingPod("a").in("shop").certifiable(true).fact());
        pods.remove(new TestingPod("b").in("shop").certifiable(true).fact());
        assertThat(pods.namespaces()).isEmpty();
        assertThat(put("c")).as("the namespace may be another one of that name").isGreaterThan(second);
    }

    @Test
    void trackedNamespacesCanBeReadWhileAnotherThreadRemovesTheLastPod() {
        var pod = new TestingPod("a").in("shop").certifiable(true).fact();
        CompletableFuture<Void> hub = CompletableFuture.runAsync(() -> {
            for (int i = 0; i < 500_000; i++) {
                pods.put(pod);
                pods.remove(pod);
            }
        });
        while (!hub.isDone()) {
            assertThat(pods.namespaces().keySet()).isSubsetOf("shop");
        }
        hub.join();
    }

    /** The number of the namespace shop with that pod. */
    private long put(String uid) {
        pods.put(new TestingPod(uid).in("shop").certifiable(true).fact());
        assertThat(pods.namespaces()).containsOnlyKeys("shop");
        return pods.namespaces().getOrDefault("shop", 0L);
    }
}
