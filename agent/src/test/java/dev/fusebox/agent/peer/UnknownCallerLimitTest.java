package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnknownCallerLimitTest {
    private static final String MEMBER = "10.0.0.1";
    private static final long SECOND = 1_000_000_000;

    private long now = 5;
    private final UnknownCallerLimit limit =
            new UnknownCallerLimit(address -> address.getHostAddress().equals(MEMBER), () -> now);

    /** How many of a hundred calls are answered. */
    private long admitted(String address) {
        return IntStream.range(0, 100)
                .filter(port -> limit.admits(new InetSocketAddress(address, port)))
                .count();
    }

    @Test
    void unknownCallersAreRateLimitedPerAddressAndInTotalButMembersAreNot() {
        for (int second = 0; second < 3; second++) {
            assertThat(admitted("10.1.0.1")).isEqualTo(UnknownCallerLimit.PER_ADDRESS);
            assertThat(admitted("10.1.0.1")).isZero();
            assertThat(admitted("10.1.0.2")).isEqualTo(UnknownCallerLimit.PER_ADDRESS);
            long others = IntStream.range(3, 200)
                    .mapToLong(host -> admitted("10.1.0." + host))
                    .sum();
            assertThat(others).isEqualTo(UnknownCallerLimit.PER_SECOND - 2 * UnknownCallerLimit.PER_ADDRESS);
            assertThat(admitted(MEMBER)).isEqualTo(100);
            now += SECOND;
        }
    }
}
