package dev.fusebox.core.fuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** One member's fuses, one input at a time. */
class FuseTableTest extends FuseTableFixture {
    // ---- rosters ----

    @Test
    void newRosterIsAppliedPersistedAcknowledgedAndAdvertisedInThatOrder() {
        assertThat(kinds(fuseTable.rosterReceived(roster(1), 0)))
                .containsExactly(
                        FuseEffect.RosterApplied.class,
                        FuseEffect.Persist.class,
                        FuseEffect.NotifyAcknowledged.class,
                        FuseEffect.AdvertiseToAll.class);
        assertThat(fuseTable.advertisedTo(B)).containsExactly(new AdvertisedEpoch(FIRST, 1, false));
    }

    @Test
    void rosterOfALaterEpochBurnsThePreviousEpoch() {
        intact();
        List<FuseEffect> effects = fuseTable.rosterReceived(roster(2), 0);
        assertThat(effects)
                .anyMatch(e -> e instanceof FuseEffect.NotifyBurnt told
                        && told.groupEpoch().equals(FIRST));
        assertThat(fuseTable.fuse(new GroupEpoch("g", 2)).orElseThrow().state()).isEqualTo(FuseState.FORMING);
        assertThat(fuseTable.persisted().tombstones()).containsExactly(FIRST);
    }

    @Test
    void rosterOfABurntEpochIsRefusedEvenAfterTheGroupWasRemoved() {
        intact();
        fuseTable.burn(FIRST, SIGNAL, 0);
        fuseTable.groupRemoved("g");
        assertThat(fuseTable.rosterReceived(roster(1, 7, Fate.NOTIFY, A, B), 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
        assertThat(fuseTable.fuse("g")).isEmpty();
    }

    @Test
    void rosterOfAnEarlierEpochIsRefusedAsStale() {
        fuseTable.rosterReceived(roster(2), 0);
        assertThat(fuseTable.rosterReceived(roster(1), 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.STALE));
    }

    @Test
    void memberRemovedFromTheRosterKeepsAdvertisingTheEpochUntilItIsForgotten() {
        intact();
        assertThat(kinds(fuseTable.rosterReceived(roster(1, 2, Fate.NOTIFY, B, C), 0)))
                .containsExactly(FuseEffect.Retired.class, FuseEffect.Persist.class);
        assertThat(fuseTable.advertisedTo(B))
                .extracting(AdvertisedEpoch::groupEpoch)
                .containsExactly(FIRST);
        fuseTable.forgetRetired("g");
        assertThat(fuseTable.advertisedTo(B)).isEmpty();
    }

    @Test
    void onlyTheFirstRosterOfAnEpochIsMarkedAsFirst() {
        Roster revised = roster(1, 2, Fate.NOTIFY, A, B);
        assertThat(fuseTable.rosterReceived(roster(1), 0)).contains(new FuseEffect.RosterApplied(roster(1), true));
        assertThat(fuseTable.rosterReceived(revised, 0)).contains(new FuseEffect.RosterApplied(revised, false));
        assertThat(fuse().roster()).isEqualTo(revised);
    }

    @Test
    void rosterRevisionKeepsAcknowledgementsWhenMemberNumbersShift() {
        fuseTable.rosterReceived(roster(1, 1, Fate.NOTIFY, A, B, C, D), 0);
        fuseTable.acknowledged(FIRST, C);
        fuseTable.rosterReceived(roster(1, 2, Fate.NOTIFY, A, C, D), 0);
        assertThat(List.of(A, B, C, D)).filteredOn(fuse()::hasAcknowledged).containsExactly(A, C);
    }

    @Test
    void rosterRevisionForgetsThatAMemberLeftOnlyIfItRemovesThatMember() {
        intact();
        fuseTable.left(FIRST, B);
        fuseTable.left(FIRST, C);
        fuseTable.rosterReceived(roster(1, 2, Fate.NOTIFY, A, B), 0);
        assertThat(List.of(A, B, C)).filteredOn(fuse()::hasLeft).containsExactly(B);
        assertThat(fuse().anyMemberLeft()).isTrue();
    }

    @Test
    void removedGroupIsRetiredAndStaysInTheEpochDigestUntilItIsForgotten() {
        long digest = intact().digestFor(B);
        assertThat(kinds(fuseTable.groupRemoved("g")))
                .containsExactly(FuseEffect.Retired.class, FuseEffect.Persist.class);
        assertThat(fuseTable.retired()).containsExactly(roster(1));
        assertThat(fuseTable.digestFor(B)).isEqualTo(digest);
        fuseTable.forgetRetired("g");
        assertThat(fuseTable.digestFor(B)).isEqualTo(new FuseTable(A).digestFor(B));
    }

    @Test
    void retiringOneOfTwoGroupsDoesNotChangeTheEpochDigest() {
        intact().rosterReceived(otherGroup(), 0);
        long digest = fuseTable.digestFor(B);
        fuseTable.groupRemoved("g");
        assertThat(fuseTable.digestFor(B)).isEqualTo(digest);
    }
    // ---- forming ----

    @Test
    void epochBecomesIntactOnceAllMembersHaveAcknowledgedDirectlyOrIndirectly() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.onAdvertisement(B, ONE, list(FIRST), 0);
        assertThat(fuseTable.form(FIRST)).isEmpty();
        fuseTable.acknowledged(FIRST, new MemberId("x"));
        assertThat(fuseTable.form(FIRST)).isEmpty();
        fuseTable.acknowledged(FIRST, C);
        assertThat(kinds(fuseTable.form(FIRST)))
                .containsExactly(FuseEffect.Persist.class, FuseEffect.NotifyIntact.class);
        assertThat(fuseTable.form(FIRST)).isEmpty();
    }

    /** To wait for a member that has not started is no failure. */
    @Test
    void epochStaysFormingWithoutABurnWhileAMemberHasNotJoined() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.acknowledged(FIRST, B);
        for (int i = 0; i < 100; i++) {
            assertThat(fuseTable.form(FIRST)).isEmpty();
        }
        assertThat(state()).isEqualTo(FuseState.FORMING);
    }

    @Test
    void memberThatReturnsAfterLeavingIsNoLongerMarkedAsLeft() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.acknowledged(FIRST, B);
        fuseTable.left(FIRST, C);
        assertThat(fuseTable.returned(FIRST, C)).isTrue();
        assertThat(fuseTable.returned(FIRST, C)).isFalse();
        assertThat(fuseTable.fuse(FIRST).orElseThrow().hasLeft(C)).isFalse();
    }

    /**
     * A member that revalidates one group sends no heartbeats to that group's members. Other peers are not affected.
     */
    @Test
    void doubtAboutAnEpochAfterAStallAppliesOnlyToPeersInThatEpoch() {
        intact();
        fuseTable.stalled(() -> 7);
        assertThat(fuseTable.inDoubtWith(B)).isTrue();
        assertThat(fuseTable.inDoubtWith(new MemberId("x"))).isFalse();
        fuseTable.onAdvertisement(C, ONE, list(false, 7, false, FIRST), 0);
        assertThat(fuseTable.inDoubtWith(B)).isFalse();
    }

    @Test
    void epochFormsWithoutWaitingForAMemberThatLeft() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.acknowledged(FIRST, B);
        assertThat(fuseTable.left(FIRST, C)).isTrue();
        assertThat(fuseTable.left(FIRST, C)).isFalse();
        fuseTable.form(FIRST);
        assertThat(state()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void epochFormsOnceARosterRevisionRemovesTheMissingMember() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.acknowledged(FIRST, B);
        fuseTable.rosterReceived(roster(1, 2, Fate.NOTIFY, A, B), 0);
        assertThat(fuseTable.form(FIRST)).contains(new FuseEffect.NotifyIntact(FIRST, 2));
    }

    @Test
    void leaveOfANonMemberOrForAnotherEpochIsIgnored() {
        intact();
        assertThat(fuseTable.left(FIRST, D)).isFalse();
        assertThat(fuseTable.left(new GroupEpoch("g", 2), B)).isFalse();
        assertThat(fuse().anyMemberLeft()).isFalse();
    }
    // ---- burning ----

    @Test
    void epochBurnIsPersistedNotifiedAndForwardedInThatOrderAndOnlyOnce() {
        intact();
        List<FuseEffect> effects = fuseTable.burn(FIRST, SIGNAL, 0);
        assertThat(effects)
                .containsExactly(
                        new FuseEffect.Persist(new PersistedEpochs(
                                List.of(new PersistedEpochs.PersistedEpoch(
                                        roster(1), FuseState.BURNT, Optional.of(SIGNAL))),
                                List.of(FIRST))),
                        new FuseEffect.NotifyBurnt(FIRST, SIGNAL),
                        new FuseEffect.ForwardBurn(FIRST, SIGNAL));
        assertThat(fuseTable.burn(FIRST, HEARD, 0)).isEmpty();
        assertThat(fuseTable.onPeerBurn(B, FIRST, HEARD, 0)).isEmpty();
        assertThat(fuseTable.fuse(FIRST).orElseThrow().cause()).contains(SIGNAL);
    }

    @Test
    void epochBurnReceivedFromAPeerIsForwardedToOtherMembers() {
        intact();
        assertThat(fuseTable.onPeerBurn(B, FIRST, HEARD, 0)).endsWith(new FuseEffect.ForwardBurn(FIRST, HEARD));
    }

    @Test
    void burnFromANonMemberOrForAnotherEpochOrGroupIsRefused() {
        intact();
        assertThat(fuseTable.onPeerBurn(new MemberId("x"), FIRST, HEARD, 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.STRANGER));
        assertThat(fuseTable.onPeerBurn(B, new GroupEpoch("g", 2), HEARD, 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
        assertThat(fuseTable.onPeerBurn(B, new GroupEpoch("h", 1), HEARD, 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.UNKNOWN_GROUP));
        assertThat(state()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void epochDoesNotBurnWhenTheGroupHasFateNone() {
        fuseTable.rosterReceived(roster(1, 1, Fate.NONE, A, B, C), 0);
        assertThat(fuseTable.burn(FIRST, SIGNAL, 0)).isEmpty();
    }

    @Test
    void burntEpochIsNoLongerAdvertisedAndAPeerAdvertisingItIsSentTheBurn() {
        intact();
        long before = fuseTable.digestFor(B);
        fuseTable.burn(FIRST, SIGNAL, 0);
        assertThat(fuseTable.advertisedTo(B)).isEmpty();
        assertThat(fuseTable.digestFor(B)).isNotEqualTo(before);
        assertThat(fuseTable.onAdvertisement(B, ONE, list(FIRST), 0))
                .containsExactly(new FuseEffect.Answer(B, FIRST, SIGNAL));
        fuseTable.groupRemoved("g");
        assertThat(fuseTable.onAdvertisement(B, ONE, list(FIRST), 0))
                .as("a tombstone answers, too")
                .singleElement()
                .matches(e -> e instanceof FuseEffect.Answer a && a.cause().kind() == BurnCause.Kind.TOMBSTONE);
    }

    @Test
    void burntEpochDiscardsItsAcknowledgementsAndWaitsForNoMore() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.acknowledged(FIRST, B);
        fuseTable.burn(FIRST, SIGNAL, 0);
        assertThat(List.of(A, B, C)).noneMatch(fuse()::hasAcknowledged);
        assertThat(fuse().complete()).isTrue();
    }
    // ---- what a peer's list means ----

    @Test
    void epochBurnsWhenAPeerThatAdvertisedItStopsAdvertisingIt() {
        intact();
        assertThat(kinds(fuseTable.onAdvertisement(B, ONE, list(), 0))).contains(FuseEffect.NotifyBurnt.class);
    }

    @Test
    void epochStaysFormingWhenAPeerHasNeverAdvertisedIt() {
        fuseTable.rosterReceived(roster(1), 0);
        assertThat(fuseTable.onAdvertisement(B, ONE, list(), 0)).isEmpty();
        assertThat(state()).isEqualTo(FuseState.FORMING);
    }

    @Test
    void epochBurnsWhenARestartedPeerAdvertisesItWithoutHavingPersistedIt() {
        intact();
        fuseTable.onAdvertisement(B, TWO, list(false, 0, true, FIRST), 0);
        assertThat(state()).isEqualTo(FuseState.INTACT);
        fuseTable.onAdvertisement(C, TWO, list(FIRST), 0);
        assertThat(state()).isEqualTo(FuseState.BURNT);
    }

    @Test
    void epochDoesNotBurnWhenAPeerThatLeftStopsAdvertisingIt() {
        intact();
        fuseTable.left(FIRST, B);
        assertThat(fuseTable.onAdvertisement(B, ONE, list(), 0)).isEmpty();
    }

    @Test
    void epochListThatAsksForAReplyIsAnsweredWithTheOwnListAndTheSameNonce() {
        intact();
        EpochAdvertisement question =
                new EpochAdvertisement(List.of(new AdvertisedEpoch(FIRST, 1, false)), true, true, 99);
        assertThat(fuseTable.onAdvertisement(B, ONE, question, 0))
                .containsExactly(
                        new FuseEffect.PeerAcknowledged(B, new AdvertisedEpoch(FIRST, 1, false)),
                        new FuseEffect.Advertise(
                                B,
                                new EpochAdvertisement(
                                        List.of(new AdvertisedEpoch(FIRST, 1, false)), false, false, 99)));
    }

    @Test
    void earlierEpochAdvertisementsOfAPeerAreForgottenWhenThePeerIsDropped() {
        intact();
        fuseTable.retainPeers(Set.of(C));
        assertThat(fuseTable.onAdvertisement(B, ONE, list(), 0)).isEmpty();
    }

    /** Two groups may share this member alone: a member of the one has no say in the other. */
    @Test
    void epochAdvertisementFromAPeerOutsideTheGroupChangesNothing() {
        MemberId outsider = new MemberId("x");
        intact();
        fuseTable.stalled(() -> 7);
        FuseTable before = fuseTable.copy();
        assertThat(fuseTable.onAdvertisement(outsider, ONE, list(false, 7, false, FIRST), 0))
                .isEmpty();
        assertThat(fuseTable.onAdvertisement(outsider, TWO, list(false, 7, false, FIRST), 0))
                .isEmpty();
        assertThat(fuseTable.onAdvertisement(outsider, TWO, list(), 0)).isEmpty();
        assertThat(fuseTable).isEqualTo(before);
    }

    @Test
    void epochLostByAPeerStillBurnsAfterTheMemberJoinsAnotherGroup() {
        intact().rosterReceived(otherGroup(), 0);
        fuseTable.onAdvertisement(B, ONE, list(), 0);
        assertThat(fuse().cause().map(BurnCause::kind)).contains(BurnCause.Kind.EPOCH_LOST);
    }

    @Test
    void peerAdvertisementsOfARemovedGroupAreForgottenWhenAnotherGroupBegins() {
        intact().groupRemoved("g");
        fuseTable.rosterReceived(otherGroup(), 0);
        fuseTable.rosterReceived(roster(1), 0);
        assertThat(fuseTable.onAdvertisement(B, ONE, list(), 0)).isEmpty();
    }

    @Test
    void epochStaysIntactWhenAPeerRepeatsItsAdvertisementInTheSameSession() {
        intact().onAdvertisement(B, ONE, list(FIRST), 0);
        assertThat(state()).isEqualTo(FuseState.INTACT);
    }
    // ---- it is a value ----

    @Test
    void copyOfAFuseTableEqualsTheOriginalAndChangesIndependently() {
        intact();
        FuseTable copy = fuseTable.copy();
        assertThat(copy).isEqualTo(fuseTable).hasSameHashCodeAs(fuseTable);
        copy.stalled(() -> 7);
        assertThat(copy).isNotEqualTo(fuseTable);
        copy = fuseTable.copy();
        copy.onAdvertisement(B, TWO, list(false, 0, true, FIRST), 0);
        assertThat(copy).isNotEqualTo(fuseTable);
        copy = fuseTable.copy();
        copy.burn(FIRST, SIGNAL, 0);
        assertThat(copy).isNotEqualTo(fuseTable);
        assertThat(state()).isEqualTo(FuseState.INTACT);
    }

    @Test
    void rosterOfABurntEpochIsStillRefusedAfterTombstonesAreRestoredFromDisk() {
        fuseTable.restored(new PersistedEpochs(List.of(), List.of(FIRST)), () -> 1, 0);
        assertThat(fuseTable.rosterReceived(roster(1), 0))
                .containsExactly(new FuseEffect.Refused(FuseEffect.Refused.Reason.WRONG_EPOCH));
    }

    @Test
    void copyOfAFuseTableKeepsRetiredGroupsTombstonesAndBurnCauses() {
        intact().burn(FIRST, SIGNAL, 0);
        fuseTable.rosterReceived(otherGroup(), 0);
        fuseTable.groupRemoved("h");
        assertThat(fuseTable.copy()).isEqualTo(fuseTable);
    }

    @Test
    void burntFuseTablesAreEqualWhateverPeersAdvertisedBeforeTheBurn() {
        FuseTable neverFormed = new FuseTable(A);
        neverFormed.rosterReceived(roster(1), 0);
        neverFormed.burn(FIRST, SIGNAL, 0);
        intact().burn(FIRST, SIGNAL, 0);
        assertThat(fuseTable).isEqualTo(neverFormed);
    }

    @Test
    void fuseTableHashCodeChangesWhenAMemberLeaves() {
        FuseTable copy = intact().copy();
        copy.left(FIRST, B);
        assertThat(copy).doesNotHaveSameHashCodeAs(fuseTable);
    }
}
