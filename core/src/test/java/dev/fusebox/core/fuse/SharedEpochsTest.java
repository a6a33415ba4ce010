package dev.fusebox.core.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.roster.Session;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a fuse table says about its epochs to peers that were away, or that share many groups with it. */
class SharedEpochsTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final GroupEpoch SECOND = new GroupEpoch("g", 2);

    private final FuseTable table = new FuseTable(A);

    private void join(GroupEpoch epoch) {
        List<RosterMember> members = Stream.of(A, B)
                .map(id -> new RosterMember(id, id.toString(), id + ":1", "node-" + id, "z", 1))
                .toList();
        table.rosterReceived(new Roster(epoch, 1, members, DetectionSettings.DEFAULTS, Fate.NOTIFY, false), 0);
    }

    private void peerAdvertises(AdvertisedEpoch... epochs) {
        table.onAdvertisement(B, new Session(1, 1), new EpochAdvertisement(List.of(epochs), false, false, 0), 0);
    }

    @Test
    void epochIsOverOnceItHasBurntOrALaterEpochHasBegun() {
        join(SECOND);
        assertThat(table.isOver(new GroupEpoch("g", 1))).isTrue();
        assertThat(table.isOver(SECOND)).isFalse();

        assertThat(table.onPeerTombstone(B, SECOND, 0)).hasAtLeastOneElementOfType(FuseEffect.NotifyBurnt.class);
        assertThat(table.isOver(SECOND)).isTrue();
    }

    @Test
    void epochDoesNotBurnWhenARejoiningPeerDoesNotAdvertiseItYet() {
        join(SECOND);
        peerAdvertises(new AdvertisedEpoch(SECOND, 1, false));
        table.form(SECOND);

        table.rejoins(SECOND, B);
        peerAdvertises();

        assertThat(table.isOver(SECOND)).isFalse();
    }

    @Test
    void retiredEpochIsLeftOutWhenCurrentEpochsFillTheAdvertisement() {
        join(SECOND);
        table.groupRemoved("g");
        for (int i = 0; i <= FuseTable.MAX_ADVERTISED; i++) {
            join(new GroupEpoch("h" + i, 1));
        }
        assertThat(table.sharedWith(B)).hasSize(FuseTable.MAX_ADVERTISED).doesNotContain(SECOND);
    }
}
