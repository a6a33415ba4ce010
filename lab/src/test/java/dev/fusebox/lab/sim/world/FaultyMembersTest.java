package dev.fusebox.lab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.sim.scenario.Fault;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which members the ground truth considers faulty. A verdict about any other member is wrong. */
class FaultyMembersTest {
    private static final int GONE = 5;

    @ParameterizedTest
    @CsvSource({
        "datagram, 0.00, 0.39, false",
        "datagram, 0.00, 0.40, true",
        "datagram, 0.10, 0.33, false",
        "datagram, 0.10, 0.34, true",
        "stream,   0.00, 0.28, false",
        "stream,   0.00, 0.29, true",
        "stream,   0.02, 0.25, false",
        "stream,   0.02, 0.26, true",
        "stream,   0.00, 0.60, true",
    })
    void simulatorCountsAMemberAsFaultyFromAnEffectiveLossOfFortyPercent(
            String links, double everywhere, double fault, boolean beginFault) {
        FaultyMembers faultyMembers = faultyMembers(links, everywhere);
        assertThat(faultyMembers
                        .of(new Fault.Drop(List.of(3), true, fault, 0, 0))
                        .contains(3))
                .isEqualTo(beginFault);
        assertThat(faultyMembers
                        .of(new Fault.Drop(List.of(3), false, fault, 0, 0))
                        .contains(3))
                .isEqualTo(beginFault);
    }

    /** Both directions of a stream count, because acknowledgements are lost too: 15 % each way fails 28 % of tries. */
    @Test
    void simulatorCountsTheNetworkAsFaultyAtALowerLossForStreamsThanDatagrams() {
        assertThat(faultyMembers("stream", 0.15).everywhere()).isFalse();
        assertThat(faultyMembers("stream", 0.16).everywhere()).isTrue();
        assertThat(faultyMembers("datagram", 0.39).everywhere()).isFalse();
        assertThat(faultyMembers("datagram", 0.40).everywhere()).isTrue();
    }

    @Test
    void simulatorCountsAMemberAsFaultyWithBadLinksToAQuorumOfPresentObservers() {
        // Five members are present: four observers, H = 3.
        FaultyMembers faultyMembers = faultyMembers("datagram", 0);
        List.of(1, 2, GONE).forEach(other -> faultyMembers.linkFailed(new Fault.Link(0, other, true, true, 1)));
        assertThat(faultyMembers.behindBadLinks()).isEmpty();
        faultyMembers.linkFailed(new Fault.Link(0, 3, true, true, 1));
        assertThat(faultyMembers.behindBadLinks()).containsExactly(0);
        faultyMembers.linkRepaired(new Fault.Link(0, 1, true, true, 1));
        assertThat(faultyMembers.behindBadLinks()).isEmpty();
    }

    /** A verdict about a busy member is a mistake, unless a single CPU wait was too long. */
    @Test
    void simulatorDoesNotCountAMemberAsFaultyJustForBeingOnABusyNode() {
        assertThat(faultyMembers("stream", 0).of(new Fault.Busy(List.of(3), 100)))
                .isEmpty();
    }

    private static FaultyMembers faultyMembers(String links, double loss) {
        Scenario scenario =
                ScenarioFile.parse("test", "{members: 6, network: {loss: %s, links: %s}}".formatted(loss, links));
        return new FaultyMembers(scenario, gone -> gone != GONE);
    }
}
