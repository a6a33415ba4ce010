package dev.fusebox.agent.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProbeSignaturesTest {
    /** A helper that could predict the nonce could obtain the reply before the subject dies. */
    @Test
    void probeNoncesCannotBePredictedFromTheMembersRandomGenerator() {
        ProbeSignatures identity = TlsCredentials.insecure(new MemberId("a")).identity();
        assertThat(LongStream.range(0, 100).map(i -> identity.nonce(new SplittableRandom(7))))
                .doesNotHaveDuplicates()
                .doesNotContain(new SplittableRandom(7).nextLong());
    }
}
