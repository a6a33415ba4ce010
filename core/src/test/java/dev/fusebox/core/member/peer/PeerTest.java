package dev.fusebox.core.member.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import org.junit.jupiter.api.Test;

class PeerTest {
    @Test
    void roundTripEstimateDropsAtOnceOnAShorterSampleAndRisesSlowlyOnALongerOne() {
        Peer peer = new Peer(new MemberId("m1"), "m1:1", 1, 0, 0);
        peer.roundTrip(800);
        assertThat(peer.roundTripNanos()).isEqualTo(800);
        peer.roundTrip(80);
        assertThat(peer.roundTripNanos()).isEqualTo(80);
        peer.roundTrip(880);
        assertThat(peer.roundTripNanos()).isEqualTo(180);
    }
}
