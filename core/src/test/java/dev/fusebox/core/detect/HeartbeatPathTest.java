package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.detect.CounterExchange.Fault;
import dev.fusebox.core.detect.CounterExchange.Heard;
import dev.fusebox.core.detect.CounterExchange.Send;
import dev.fusebox.core.roster.MemberId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests member a in a group of a to d, with neighbours b and c. */
class HeartbeatPathTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final MemberId C = new MemberId("c");
    private static final MemberId D = new MemberId("d");
    private static final MemberId STRANGER = new MemberId("x");

    private final FixedGroup group = FixedGroup.of(List.of(A, B, C, D), B, C);

    private static PathHeartbeat through(MemberId... path) {
        return new PathHeartbeat(List.of(path));
    }

    private Heard hears(int maxLength, MemberId from, MemberId... path) {
        return new HeartbeatPath(A, maxLength).receive(from, through(path), group);
    }

    @Test
    void pathDetectorSendsANewHeartbeatToEachNeighbourInARound() {
        assertThat(new HeartbeatPath(A, 2).round(group, new Random(1)))
                .containsExactly(new Send(B, through(A)), new Send(C, through(A)));
    }

    @Test
    void receivedPathHeartbeatCountsAsASignOfLifeOfEveryMemberOnItsPath() {
        assertThat(hears(3, B, D, B).grown()).containsExactly(D, B);
        assertThat(hears(3, B, B).grown()).containsExactly(B);
    }

    @Test
    void pathHeartbeatIsForwardedOnlyToNeighboursNotYetOnItsPath() {
        assertThat(hears(3, B, D, B).onwards()).containsExactly(new Send(C, through(D, B, A)));
        assertThat(hears(3, C, B, C).onwards()).isEmpty();
    }

    @Test
    void pathHeartbeatIsNotForwardedAtItsMaximumLengthAndIsDroppedBeyondIt() {
        assertThat(hears(1, B, B).onwards()).isEmpty();
        assertThat(hears(2, B, B).onwards()).hasSize(1);
        assertThat(hears(2, B, D, B).onwards()).isEmpty();
        assertThat(hears(2, B, C, D, B)).isEqualTo(Heard.dropped(Fault.OUT_OF_RANGE));
    }

    @Test
    void pathHeartbeatIsDroppedIfItLoopsOrNamesTheWrongSenderOrANonMember() {
        assertThat(hears(3, B, A, B)).isEqualTo(Heard.dropped(Fault.OUT_OF_RANGE));
        assertThat(hears(3, B, B, C)).isEqualTo(Heard.dropped(Fault.STRANGER));
        assertThat(hears(3, B, STRANGER, B)).isEqualTo(Heard.dropped(Fault.STRANGER));
    }

    @Test
    void pathDetectorDropsAGossipTableAsStale() {
        assertThat(new HeartbeatPath(A, 2).receive(B, new GossipTable(List.of()), group))
                .isEqualTo(Heard.dropped(Fault.STALE));
    }

    @Test
    void pathHeartbeatRejectsAnEmptyPathAndAPathWithADuplicateMember() {
        assertThatThrownBy(() -> through()).hasMessage("a path has 1 to 16 members, not 0");
        assertThatThrownBy(() -> through(B, C, B)).hasMessage("a path names no member twice");
    }
}
