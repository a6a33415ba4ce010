package dev.fusebox.core.member;

import static dev.fusebox.core.member.LoneMember.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The length of a probe round depends on the round-trip time, not on this member's load during the measurement. */
class DistanceTest {
    private static final MemberId NEIGHBOUR = peer(1);

    private final LoneMember lone = LoneMember.formed(4);

    @Test
    void probeRoundStaysShortForANearbyPeerDespiteOneSlowRoundTripSample() {
        greetAndAnswerAfter(120, 1);

        assertThat(roundMillis()).isEqualTo(50);
    }

    @Test
    void distantPeerIsSampledFiveTimesAndGetsAProbeRoundOfTenRoundTrips() {
        greetAndAnswerAfter(80, 80, 80, 80, 80);

        assertThat(lone.effects(Effect.ConnectProbe.class)).isEmpty();
        assertThat(roundMillis()).isEqualTo(800);
    }

    @Test
    void probeRoundBecomesShortAfterABusyStartInWhichAllSamplesWereSlow() {
        greetAndAnswerAfter(95, 95, 95, 95, 95);

        for (int millis = 0; millis < 3_000; millis++) {
            lone.log.clear();
            lone.run(1);
            lone.effects(Effect.ConnectProbe.class)
                    .forEach(probe -> lone.give(new Input.FreshProbeAccepted(NEIGHBOUR, probe.nonce())));
        }

        assertThat(roundMillis()).isEqualTo(50);
    }

    @Test
    void laterSamplesOfADistantPeerBackOff() {
        greetAndAnswerAfter(80, 80, 80, 80, 80);

        lone.run(60_000);

        assertThat(lone.effects(Effect.ConnectProbe.class)).hasSizeBetween(5, 6);
    }

    /** Opens a stream and lets the peer's host accept successive connect probes after the given delays. */
    private void greetAndAnswerAfter(long... milliseconds) {
        lone.log.clear();
        lone.greet(NEIGHBOUR);
        for (long took : milliseconds) {
            List<Effect.ConnectProbe> looks = lone.effects(Effect.ConnectProbe.class);
            assertThat(looks).extracting(Effect.ConnectProbe::subject).containsExactly(NEIGHBOUR);
            lone.log.clear();
            lone.run(took);
            lone.give(new Input.FreshProbeAccepted(NEIGHBOUR, looks.getFirst().nonce()));
        }
    }

    /** Returns the length of the first round after the neighbour fell silent. */
    private long roundMillis() {
        lone.log.clear();
        lone.talking.remove(NEIGHBOUR);
        lone.run(1_000);
        return Nanos.toMillis(lone.effects(Effect.ConnectProbe.class).getFirst().timeoutNanos());
    }
}
