package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.member.Input.FactReported.Fact;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member that is removed from its group, and may be selected again. */
class RemovalTest {
    private static final GroupEpoch EPOCH = new GroupEpoch("g", 1);

    private final VirtualGroup group = new VirtualGroup(3, 3, 3).formed();

    private List<RemovalReason> reasons() {
        return group.notices(2, Notice.RemovedFromGroup.class).stream()
                .map(Notice.RemovedFromGroup::reason)
                .toList();
    }

    private void dismiss(Fact... facts) {
        for (Fact fact : facts) {
            group.give(2, new Input.FactReported(EPOCH, m(2), fact, ""));
        }
        group.give(2, new Input.GroupRemoved("g"));
    }

    private Input selectedAgain() {
        return new Input.RosterReceived(new Roster(
                EPOCH,
                3,
                List.of(group.entry(0, 1), group.entry(1, 1), group.entry(2, 3)),
                DetectionSettings.DEFAULTS,
                Fate.NOTIFY,
                false));
    }

    private void assertWatchedAgain() {
        group.run(5_000);
        assertThat(group.burns(0)).isEmpty();
        group.kill(2);
        group.run(1_000);
        assertThat(group.burns(0)).hasSize(1);
    }

    @Test
    void memberIsNotifiedOnceOfItsRemovalFromTheGroupWithTheReason() {
        group.give(2, new Input.GroupRemoved("g", RemovalReason.GROUP_DELETED));
        dismiss();
        assertThat(reasons()).containsExactly(RemovalReason.GROUP_DELETED);
    }

    @Test
    void memberMissingFromANewRosterIsNotifiedOfItsRemovalAsNotSelected() {
        group.give(2, new Input.RosterReceived(group.roster(1, 2, 0, 1)));
        assertThat(reasons()).containsExactly(RemovalReason.NOT_SELECTED);
    }

    @Test
    void terminatingPodGetsASecondRemovalNoticeWhenItIsForceDeleted() {
        dismiss(Fact.POD_LEFT);
        dismiss(Fact.POD_LEFT);
        dismiss(Fact.POD_GONE);
        dismiss(Fact.POD_GONE);
        assertThat(reasons()).containsExactly(RemovalReason.POD_ENDING, RemovalReason.POD_DELETED);
        assertThat(reasons()).map(RemovalReason::planned).containsExactly(true, false);
    }

    @Test
    void removedPodGetsASecondRemovalNoticeWhenItIsForceDeleted() {
        dismiss();
        dismiss(Fact.POD_GONE);
        dismiss(Fact.POD_GONE);
        assertThat(reasons()).hasSize(2).endsWith(RemovalReason.POD_DELETED);
    }

    @Test
    void failedPodGetsTheRemovalReasonPodEndingRatherThanPodDeleted() {
        dismiss(Fact.POD_GONE, Fact.POD_FAILED);
        assertThat(reasons()).containsExactly(RemovalReason.POD_ENDING);
    }

    @Test
    void forceDeletedPodDoesNotAnnounceAPlannedLeaveToItsPeers() {
        group.pause(2);
        dismiss(Fact.POD_GONE);
        group.resume(2);
        group.run(100);
        assertThat(group.notices(0, Notice.MemberLeft.class)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 40_000})
    void memberSelectedAgainIsMonitoredByPeersThatMissedItsRemoval(int awayMilliseconds) {
        dismiss();
        group.run(awayMilliseconds);
        group.give(0, selectedAgain());
        group.give(1, selectedAgain());
        group.run(3_000);
        group.give(2, selectedAgain());
        assertWatchedAgain();
    }

    @Test
    void reselectedMemberIsMonitoredEvenIfItsLeaveArrivesAfterTheNewRoster() {
        group.give(0, selectedAgain());
        group.give(1, selectedAgain());
        dismiss();
        group.give(2, selectedAgain());
        assertWatchedAgain();
    }

    @Test
    void removedGroupDoesNotCrowdACurrentGroupOutOfAFullEpochList() {
        for (int i = 0; i < FuseTable.MAX_ADVERTISED; i++) {
            if (i == FuseTable.MAX_ADVERTISED - 1) {
                group.giveAll(new Input.GroupRemoved("g"));
            }
            Input roster = new Input.RosterReceived(
                    group.roster(new GroupEpoch("h" + i, 1), 1, DetectionSettings.DEFAULTS, Fate.NOTIFY, 0, 1));
            group.giveAll(roster);
            group.run(5);
        }
        group.run(500);
        assertThat(group.burns(0)).isEmpty();
    }
}
