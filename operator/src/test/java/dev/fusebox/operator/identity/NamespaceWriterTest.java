package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class NamespaceWriterTest {
    private final Map<String, Long> namespaces = new TreeMap<>(Map.of("a", 1L, "b", 3L, "c", 2L));
    private final Set<String> refusing = new TreeSet<>();
    private final List<String> written = new ArrayList<>();
    private final NamespaceWriter notices = new NamespaceWriter(() -> namespaces, this::write);

    private void write(String namespace) {
        if (refusing.contains(namespace)) {
            throw new KubernetesClientException(namespace + " is being terminated");
        }
        written.add(namespace);
    }

    @Test
    void certificateConfigMapIsWrittenOncePerNamespaceUntilTheCacheIsCleared() {
        notices.run();
        notices.run();
        assertThat(written).containsExactly("a", "b", "c");
        notices.forget();
        namespaces.remove("c");
        notices.run();
        assertThat(written).containsExactly("a", "b", "c", "a", "b");
    }

    @Test
    void certificateConfigMapIsWrittenAgainToARecreatedNamespace() {
        notices.run();
        namespaces.put("b", 4L);
        notices.run();
        assertThat(written).containsExactly("a", "b", "c", "b");
    }

    @Test
    void failedWriteToOneNamespaceDoesNotBlockOthersAndIsRetried() {
        refusing.add("a");
        assertThatThrownBy(notices::run).hasMessageContaining("a is being terminated");
        assertThat(written).containsExactly("b", "c");
        refusing.clear();
        notices.run();
        assertThat(written).containsExactly("b", "c", "a");
    }
}
