package dev.fusebox.operator.health.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaseTest {
    private static final Vote FIRST = new Vote("a", "n1", "east", true);

    private static boolean confirms(String verdict, boolean needsTwoZones, Vote second) {
        return new Case("uid", "m0", "n0", verdict, 2, 2, 0, 1, 0, Instant.EPOCH, false, List.of(FIRST, second))
                .votesAsProbes(needsTwoZones)
                .confirmFailure();
    }

    @Test
    void votesConfirmAFailureOnlyFromTwoOtherNodes() {
        assertThat(confirms("Unreachable", false, new Vote("b", "n2", "east", true)))
                .isTrue();
        assertThat(confirms("Unreachable", false, new Vote("b", "n1", "east", true)))
                .isFalse();
        assertThat(confirms("Unreachable", false, new Vote("b", "n0", "east", true)))
                .isFalse();
    }

    @Test
    void voteOfASuspectedMemberConfirmsNothing() {
        assertThat(confirms("Unreachable", false, new Vote("b", "n2", "east", false)))
                .isFalse();
    }

    @Test
    void votesComeFromTwoZonesIfTheOtherMembersSpanZones() {
        assertThat(confirms("Unreachable", true, new Vote("b", "n2", "west", true)))
                .isTrue();
        assertThat(confirms("Unreachable", true, new Vote("b", "n2", "east", true)))
                .isFalse();
        assertThat(confirms("Unreachable", true, new Vote("b", "n2", "", true))).isFalse();
    }

    @Test
    void votesForAnotherVerdictDoNotShowSilence() {
        assertThat(confirms("ApplicationFailed", false, new Vote("b", "n2", "east", true)))
                .isFalse();
    }
}
