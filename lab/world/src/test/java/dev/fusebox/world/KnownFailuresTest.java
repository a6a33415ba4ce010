package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;

class KnownFailuresTest {
    @Test
    void anEntryThatPassesIsReported() {
        assertThatThrownBy(() -> KnownFailures.check(Set.of("seed 1"), "seed 1", () -> {}))
                .hasMessageContaining("seed 1 no longer fails");
    }

    @Test
    void onlyListedFailuresAreAccepted() {
        assertThatCode(() -> KnownFailures.check(Set.of("a"), "a", KnownFailuresTest::fail))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> KnownFailures.check(Set.of("a"), "b", KnownFailuresTest::fail))
                .hasMessage("no repair");
    }

    private static void fail() {
        throw new AssertionError("no repair");
    }
}
