package dev.fusebox.lab.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.sim.report.RunReport;
import org.junit.jupiter.api.Test;

/** A flooded message reaches every member. If each member flooded a reply, the traffic would overload the group. */
class LargeGroupTest {
    /**
     * 67 messages per member and second, 27 of which are said in a quiet group; it was 488 when every answer to a refuted vote was passed on,
     * and 112 when votes without weight were answered.
     */
    @Test
    void intermittentInboundLossAtTwoMembersCausesNoMessageStormInALargeGroup() {
        RunReport report = Scenarios.run(of100("until: 34s, dropIngress: [m1, m2], on: 20s, off: 20s"), 1);

        assertThat(report.verdicts().healthyAboutHealthy()).isZero();
        assertThat(report.traffic().messagesPerMemberPerSecond()).isLessThan(90);
    }

    /**
     * The observers vote and withdraw about once a second. This costs 147 messages per member and second, or 311 if
     * each vote is flooded.
     */
    @Test
    void heavyOutboundLossAtTwoMembersCausesNoMessageStormInALargeGroup() {
        RunReport report = Scenarios.run(of100("dropEgress: [m1, m2], probability: 0.8"), 1);

        assertThat(report.verdicts().healthyAboutHealthy()).isZero();
        assertThat(report.traffic().messagesPerMemberPerSecond()).isLessThan(180);
    }

    /**
     * 45 messages per member and second; it was 389 when observers found no helpers and flooded each short-lived vote.
     */
    @Test
    void heavyInboundLossAtTwoMembersCausesNoMessageStormInALargeGroup() {
        RunReport report = Scenarios.run(of100("dropIngress: [m1, m2], probability: 0.8"), 1);

        assertThat(report.verdicts().healthyAboutHealthy()).isZero();
        assertThat(report.traffic().messagesPerMemberPerSecond()).isLessThan(90);
    }

    /**
     * 27 messages per member and second, as in a quiet group: helpers get through, and no observer votes. The figure is
     * 32 if most of the chosen helpers are absent.
     */
    @Test
    void oneBrokenLinkCausesNoMessageStormInALargeGroup() {
        RunReport report = Scenarios.run(of100("link: [m1, m36], direction: both, probability: 1.0"), 1);

        assertThat(report.verdicts().healthyAboutHealthy()).isZero();
        assertThat(report.traffic().messagesPerMemberPerSecond()).isLessThan(30);
    }

    private static String of100(String fault) {
        return """
                members: 100
                fate: None
                duration: 34s
                faults: [{at: 10s, %s}]
                """.formatted(fault);
    }
}
