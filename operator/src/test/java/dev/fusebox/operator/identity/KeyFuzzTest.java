package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.ByteString;
import dev.fusebox.identity.Credential;
import java.security.GeneralSecurityException;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** The only thing that is used of what an agent without a certificate sends: a key of the right kind, or a reason why it is none. */
class KeyFuzzTest {
    static Stream<byte[]> keys() {
        return Stream.of(Credential.newKeys().getPublic().getEncoded(), new byte[0], new byte[513]);
    }

    @MethodSource("keys")
    @FuzzTest(maxDuration = "2m")
    void arbitraryBytesParseAsAnEcPublicKeyOrAreRefusedInOneLine(byte[] bytes) {
        try {
            assertThat(IdentityService.key(ByteString.copyFrom(bytes)).getAlgorithm())
                    .isEqualTo("EC");
        } catch (GeneralSecurityException refused) {
            assertThat(refused).hasMessageNotContaining("\n");
        }
    }
}
