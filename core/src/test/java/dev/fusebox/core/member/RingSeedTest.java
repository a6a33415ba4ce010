package dev.fusebox.core.member;

import static dev.fusebox.core.member.VirtualGroup.m;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.overlay.WatchGraph;
import dev.fusebox.core.roster.Roster;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A ring seed lets a large group keep its streams at a restart, and a revision can drop it without a burn. */
class RingSeedTest {
    private static final int MEMBERS = 66;
    private static final long SEED = 1;

    private final VirtualGroup group = new VirtualGroup(MEMBERS, MEMBERS, 11);

    private Roster roster(long epoch, long revision, long ringSeed) {
        Roster plain = group.roster(epoch, revision, VirtualGroup.upTo(MEMBERS));
        return new Roster(
                plain.groupEpoch(), revision, plain.members(), plain.detection(), plain.fate(), false, ringSeed);
    }

    private void give(Roster roster, IntPredicate to, int withinMillis) {
        IntStream.range(0, MEMBERS)
                .filter(to)
                .forEach(i -> group.after(
                        (long) i * withinMillis / MEMBERS, () -> group.give(i, new Input.RosterReceived(roster))));
        group.run(withinMillis + 2_000);
    }

    private int dials() {
        return group.nodes.values().stream().mapToInt(node -> node.dials).sum();
    }

    /** Returns the number of streams that a restart dials. */
    private int restart(long ringSeed, int withinMillis) {
        give(roster(4, 1, ringSeed), i -> true, 0);
        int before = dials();
        group.give(5, new Input.Signalled(VirtualGroup.GROUP, Trigger.COMMAND_FAILED, "a rank failed"));
        group.run(500);
        give(roster(5, 1, ringSeed), i -> true, withinMillis);
        for (int i = 0; i < MEMBERS; i++) {
            assertThat(group.fuse(i)).isEqualTo(FuseState.INTACT);
            assertThat(group.view(i, VirtualGroup.GROUP).ringSeed()).isEqualTo(ringSeed);
            assertThat(group.burns(i)).hasSize(1);
            assertThat(group.notices(i, Notice.MemberFailed.class)).isEmpty();
        }
        return dials() - before;
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 3_000})
    void restartWithARingSeedDialsNoStreamHoweverSlowlyTheRosterSpreads(int withinMillis) {
        assertThat(restart(SEED, withinMillis)).isZero();
    }

    @Test
    void restartWithoutARingSeedChangesTheRings() {
        assertThat(restart(Roster.NO_RING_SEED, 10)).isGreaterThan(5 * MEMBERS);
    }

    /** The others still have the seed, because they have not reached the operator yet. */
    private void dropSeedAtFirst(int members) {
        give(roster(4, 1, SEED), i -> true, 0);
        give(roster(4, 2, Roster.NO_RING_SEED), i -> i < members, 100);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 33, 65})
    void revisionThatDropsTheSeedBurnsNothingWhileOnlySomeMembersHaveIt(int members) {
        dropSeedAtFirst(members);
        group.run(3_000);
        give(roster(4, 2, Roster.NO_RING_SEED), i -> i >= members, 100);
        group.run(2_000);

        for (int i = 0; i < MEMBERS; i++) {
            assertThat(group.fuse(i)).isEqualTo(FuseState.INTACT);
            assertThat(group.notices(i, Notice.MemberFailed.class)).isEmpty();
        }
        int settled = dials();
        group.run(2_000);
        assertThat(dials()).isEqualTo(settled);
    }

    @Test
    void burnSpreadsThroughFormerContactsWhileNoNewNeighbourIsReachable() {
        dropSeedAtFirst(1);
        WatchGraph rings = WatchGraph.of(roster(4, 2, Roster.NO_RING_SEED));
        group.lose((from, to) -> from.equals(m(0))
                && (rings.observersOf(from).contains(to)
                        || rings.subjectsOf(from).contains(to)));

        group.give(0, new Input.Signalled(VirtualGroup.GROUP, Trigger.COMMAND_FAILED, "a rank failed"));
        group.run(20);

        IntStream.range(0, MEMBERS).forEach(i -> assertThat(group.burns(i)).hasSize(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 33, 66})
    void lostMemberBurnsEveryFuseWhileOnlySomeMembersHaveDroppedTheSeed(int members) {
        dropSeedAtFirst(members);
        group.lose((from, to) -> from.equals(m(7)) || to.equals(m(7)));
        group.kill(7);
        group.run(3_000);

        IntStream.range(0, MEMBERS)
                .filter(i -> i != 7)
                .forEach(i -> assertThat(group.burns(i)).hasSize(1));
    }
}
