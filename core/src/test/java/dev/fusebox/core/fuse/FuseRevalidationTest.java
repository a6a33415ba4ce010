package dev.fusebox.core.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** One member's fuses after its restart or stall. */
class FuseRevalidationTest extends FuseTableFixture {
    @Test
    void epochIsInDoubtAfterAStallUntilAPeerConfirmsItWithTheRightNonce() {
        intact();
        fuseTable.stalled(() -> 7);
        assertThat(fuseTable.inDoubt()).isTrue();
        assertThat(fuseTable.advertise(B, true, 7).list().unsure()).isTrue();
        fuseTable.onAdvertisement(B, ONE, list(false, 6, false, FIRST), 0);
        assertThat(fuseTable.inDoubt()).isTrue();
        fuseTable.onAdvertisement(B, ONE, list(false, 7, false, FIRST), 0);
        assertThat(fuseTable.inDoubt()).isFalse();
    }

    @Test
    void epochConfirmedOnlyByAnotherStalledPeerStaysInDoubtUntilTheWaitEnds() {
        intact();
        fuseTable.stalled(() -> 7);
        fuseTable.onAdvertisement(B, ONE, list(true, 7, false, FIRST), 0);
        fuseTable.settle(FIRST, List.of(B, C), false);
        assertThat(fuseTable.inDoubt()).isTrue();
        fuseTable.settle(FIRST, List.of(B, C), true);
        assertThat(fuseTable.inDoubt()).isFalse();
    }

    @Test
    void epochRestoredAfterARestartIsInDoubtAndIsAdvertisedAsPersisted() {
        FuseTable restarted = new FuseTable(A);
        restarted.restored(intact().persisted(), () -> 7, 0);
        assertThat(restarted.inDoubt()).isTrue();
        assertThat(restarted.advertisedTo(B)).containsExactly(new AdvertisedEpoch(FIRST, 1, true));
    }

    @Test
    void epochBurnIsNotNotifiedASecondTimeAfterARestart() {
        intact().burn(FIRST, SIGNAL, 0);
        FuseTable restarted = new FuseTable(A);
        restarted.restored(fuseTable.persisted(), () -> 7, 0);
        assertThat(restarted.inDoubt()).isFalse();
        assertThat(restarted.onPeerBurn(B, FIRST, HEARD, 0)).isEmpty();
        assertThat(restarted.fuse(FIRST).orElseThrow().cause()).contains(SIGNAL);
    }

    @Test
    void restoredFormingEpochDoesNotBecomeIntactUntilAPeerConfirmsIt() {
        fuseTable.rosterReceived(roster(1), 0);
        FuseTable restarted = new FuseTable(A);
        restarted.restored(fuseTable.persisted(), () -> 7, 0);
        restarted.acknowledged(FIRST, B);
        restarted.acknowledged(FIRST, C);
        assertThat(restarted.form(FIRST)).isEmpty();
        restarted.onAdvertisement(B, ONE, list(false, 7, false, FIRST), 0);
        assertThat(kinds(restarted.form(FIRST))).contains(FuseEffect.NotifyIntact.class);
    }

    @Test
    void epochRestoredFromDiskStartsRevalidationWithTheGivenNonce() {
        FuseTable restarted = new FuseTable(A);
        restarted.restored(intact().persisted(), () -> 7, 0);
        assertThat(restarted.fuse(FIRST).orElseThrow().doubt()).isEqualTo(RevalidationPoll.begun(7));
    }
}
