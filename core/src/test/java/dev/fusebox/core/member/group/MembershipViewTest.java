package dev.fusebox.core.member.group;

import static dev.fusebox.core.member.group.GroupFixture.EPOCH;
import static dev.fusebox.core.member.group.GroupFixture.SELF;
import static dev.fusebox.core.member.group.GroupFixture.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** As member 0 of four knows them; a joiner comes with the second revision. */
class MembershipViewTest {
    private final FuseTable fuseTable = new FuseTable(SELF);
    private final MembershipView members = of(4, fuseTable);

    private static MembershipView of(int size, FuseTable fuseTable) {
        fuseTable.rosterReceived(GroupFixture.roster(1, size), 0);
        return new MembershipView(SELF, fuseTable.fuse(EPOCH).orElseThrow(), 7);
    }

    private void revise(Roster roster) {
        fuseTable.rosterReceived(roster, 0);
        members.revised(9);
    }

    private static Roster withJoiner() {
        Roster first = GroupFixture.roster(1, 4);
        List<RosterMember> all = new ArrayList<>(first.members());
        all.add(new RosterMember(m(4), "m4", "m4:1", "n4", "", 2));
        return new Roster(EPOCH, 2, all, first.detection(), first.fate(), first.burnOnLeave());
    }

    @Test
    void memberIsMonitoredOnlyAfterItHasAcknowledgedTheRoster() {
        assertThat(members.subjects()).isEmpty();
        assertThat(members.acknowledge(m(2), 1)).isTrue();
        assertThat(members.acknowledge(m(2), 1)).as("the first time only").isFalse();
        assertThat(members.subjects()).containsExactly(m(2));
    }

    @Test
    void initialMembersHaveObserversAtOnceAndLaterMembersOnlyAfterJoining() {
        assertThat(members.observersOf(m(3))).contains(SELF, m(1), m(2));
        revise(withJoiner());
        assertThat(members.observersOf(m(4))).isEmpty();
        members.acknowledge(m(4), 2);
        assertThat(members.observersOf(m(4))).isNotEmpty();
    }

    @Test
    void memberStaysJoinedAcrossARosterRevisionButMustAcknowledgeTheNewOne() {
        members.acknowledge(m(1), 1);
        revise(withJoiner());
        assertThat(members.hasJoined(m(1))).isTrue();
        assertThat(members.absent()).containsExactly(m(2), m(3), m(4));
        assertThat(members.behind()).containsExactly(m(1), m(2), m(3), m(4));
        assertThat(members.sinceNanos(m(1))).isEqualTo(7);
        assertThat(members.sinceNanos(m(4))).isEqualTo(9);
    }

    @Test
    void joinsReportedByPeersCountOnlyForTheSameRosterRevision() {
        AdvertisedEpoch known = new AdvertisedEpoch(EPOCH, 1, false, List.of(0b0110L));
        assertThat(members.acknowledgeAll(known)).containsExactly(m(1), m(2));
        assertThat(members.acknowledgeAll(known)).isEmpty();
        assertThat(members.acknowledged()).containsExactly(0b0111L);
        assertThat(members.acknowledgeAll(new AdvertisedEpoch(EPOCH, 2, false, List.of(0b1000L))))
                .isEmpty();
    }

    @Test
    void memberThatLeftIsNotMonitoredUntilItReturns() {
        members.acknowledge(m(2), 1);
        fuseTable.left(EPOCH, m(2));
        members.leftOrReturned();
        assertThat(members.subjects()).isEmpty();
        assertThat(members.others()).containsExactly(m(1), m(3));
        assertThat(members.acknowledged()).containsExactly(0b0001L);
        fuseTable.returned(EPOCH, m(2));
        members.leftOrReturned();
        assertThat(members.subjects()).containsExactly(m(2));
    }

    /** Of members that are gone nothing is kept, however long an epoch lives. */
    @Test
    void membershipViewForgetsTheStateOfMembersRemovedFromTheRoster() {
        fuseTable.left(EPOCH, m(3));
        members.moveOn(m(2));
        revise(GroupFixture.roster(2, 2));
        assertThat(fuseTable.fuse(EPOCH).orElseThrow().anyMemberLeft()).isFalse();
        revise(GroupFixture.roster(3, 4));
        assertThat(members.hasLeft(m(3))).isFalse();
        assertThat(members.observersOf(m(2))).isNotEmpty();
    }

    @Test
    void memberThatMovedToALaterEpochIsNoLongerMonitoredButStaysAContact() {
        members.acknowledge(m(2), 1);
        members.moveOn(m(2));
        assertThat(members.subjects()).isEmpty();
        assertThat(members.contacts()).as("it may still hear of a burn").contains(m(2));
    }

    @Test
    void memberContactsAllPeersInGroupsOfUpTo64AndOnlySomeInLargerGroups() {
        assertThat(of(64, new FuseTable(SELF)).contacts()).hasSize(63);
        MembershipView large = of(200, new FuseTable(SELF));
        assertThat(large.contacts()).hasSizeLessThan(50).containsAll(large.neighbours());
    }
}
