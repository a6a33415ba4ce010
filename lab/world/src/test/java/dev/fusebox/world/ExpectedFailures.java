package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The cases that today's product fails, each with its cause. A marked case that passes fails its test, so that the mark
 * goes with the fault.
 */
public record ExpectedFailures<K>(Map<K, KnownFault> causes) {
    /** Asserts that this case fails if it is marked, and passes if not. */
    public void judge(K key, boolean passes) {
        judge(List.of(key), Function.identity(), _ -> passes);
    }

    /** Asserts that, of these results, exactly the marked ones fail. */
    public <T> void judge(List<T> results, Function<T, K> key, Predicate<T> passes) {
        Map<K, KnownFault> mended = new LinkedHashMap<>();
        results.stream()
                .filter(passes)
                .map(key)
                .filter(causes::containsKey)
                .forEach(one -> mended.put(one, causes.get(one)));
        assertThat(results).isNotEmpty();
        assertThat(results.stream().filter(passes.negate()).filter(one -> !causes.containsKey(key.apply(one))))
                .as("the failed cases")
                .isEmpty();
        assertThat(mended).as("the cases that pass now; remove their marks").isEmpty();
    }
}
