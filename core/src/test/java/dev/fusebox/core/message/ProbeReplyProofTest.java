package dev.fusebox.core.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ProbeReplyProofTest {
    @Test
    void probeReplyProofKeepsItsBytesAndIsEqualByValue() {
        byte[] bytes = {0, 1, (byte) 0xff, 127, -128};
        assertThat(ProbeReplyProof.of(bytes)).isEqualTo(ProbeReplyProof.of(bytes.clone()));
        assertThat(ProbeReplyProof.of(bytes).bytes()).isEqualTo(bytes);
        assertThat(ProbeReplyProof.of(new byte[0])).isSameAs(ProbeReplyProof.NONE);
    }

    @Test
    void probeReplyProofLongerThan2048BytesIsRejected() {
        assertThat(ProbeReplyProof.of(new byte[2048]).hex()).hasSize(4096);
        assertThatThrownBy(() -> ProbeReplyProof.of(new byte[2049])).hasMessageContaining("at most 4096 characters");
    }
}
