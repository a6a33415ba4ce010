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

/** The fuse table of member A, in a group with B and C. */
abstract class FuseTableFixture {
    static final MemberId A = new MemberId("a");
    static final MemberId B = new MemberId("b");
    static final MemberId C = new MemberId("c");
    static final MemberId D = new MemberId("d");
    static final GroupEpoch FIRST = new GroupEpoch("g", 1);
    static final Session ONE = new Session(1, 1);
    static final Session TWO = new Session(2, 2);
    static final BurnCause SIGNAL = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(A), A, "test");
    static final BurnCause HEARD = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(B), B, "heard");

    final FuseTable fuseTable = new FuseTable(A);

    static Roster roster(long epoch, long revision, Fate fate, MemberId... ids) {
        List<RosterMember> members = Stream.of(ids)
                .map(id -> new RosterMember(id, id.toString(), id + ":1", "node-" + id, "z", 1))
                .toList();
        return new Roster(new GroupEpoch("g", epoch), revision, members, DetectionSettings.DEFAULTS, fate, false);
    }

    static Roster roster(long epoch) {
        return roster(epoch, 1, Fate.NOTIFY, A, B, C);
    }

    static EpochAdvertisement list(GroupEpoch... epochs) {
        return list(false, 0, false, epochs);
    }

    static EpochAdvertisement list(boolean unsure, long nonce, boolean kept, GroupEpoch... epochs) {
        return new EpochAdvertisement(
                Stream.of(epochs).map(e -> new AdvertisedEpoch(e, 1, kept)).toList(), false, unsure, nonce);
    }

    FuseTable intact() {
        fuseTable.rosterReceived(roster(1), 0);
        fuseTable.onAdvertisement(B, ONE, list(FIRST), 0);
        fuseTable.onAdvertisement(C, ONE, list(FIRST), 0);
        fuseTable.form(FIRST);
        assertThat(state()).isEqualTo(FuseState.INTACT);
        return fuseTable;
    }

    FuseState state() {
        return fuseTable.fuse("g").orElseThrow().state();
    }

    static List<Class<?>> kinds(List<FuseEffect> effects) {
        return effects.stream().<Class<?>>map(Object::getClass).toList();
    }

    EpochFuse fuse() {
        return fuseTable.fuse(FIRST).orElseThrow();
    }

    static Roster otherGroup() {
        return new Roster(
                new GroupEpoch("h", 1), 1, roster(1).members(), DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }
}
