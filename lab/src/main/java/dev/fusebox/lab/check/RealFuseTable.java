package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.EpochFuse;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Adapts the agent's real fuse table to the checker. Time is fixed at 0, so tombstones never expire; real tombstones
 * also outlive every time bound of the protocol.
 */
final class RealFuseTable implements FuseTableRules {
    private static final long NOW_NANOS = 0;

    /** Replaces every cause. The cause affects only reports, and a single value keeps the state space small. */
    private static final BurnCause ANY_CAUSE =
            BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), ModelGroup.ANY_MEMBER, "");

    private final List<Roster> rosters;

    RealFuseTable(List<Roster> rosters) {
        this.rosters = List.copyOf(rosters);
    }

    @Override
    public FuseTable empty(MemberId self) {
        return new FuseTable(self);
    }

    @Override
    public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
        boolean starts = input instanceof FuseTableInput.Restarted;
        FuseTable table = starts ? new FuseTable(self) : before.copy();
        List<FuseEffect> effects = new ArrayList<>(dispatch(table, self, input));
        advance(table, self, effects);
        if (table.fuse(ModelGroup.NAME).isEmpty()) {
            table.retainPeers(Set.of());
        }
        return new Outcome(
                table.copy(cause -> ANY_CAUSE),
                effects.stream().map(RealFuseTable::withAnyCause).toList());
    }

    @Override
    public EpochAdvertisement show(FuseTable table, MemberId to, boolean reply, long nonce) {
        return table.advertise(to, reply, nonce).list();
    }

    private List<FuseEffect> dispatch(FuseTable table, MemberId self, FuseTableInput input) {
        return switch (input) {
            case FuseTableInput.RosterReceived roster -> table.rosterReceived(roster(roster.epoch()), NOW_NANOS);
            case FuseTableInput.GroupRemoved removed -> table.groupRemoved(ModelGroup.NAME);
            case FuseTableInput.AdvertisementReceived shown ->
                table.onAdvertisement(shown.from(), shown.session(), shown.list(), NOW_NANOS);
            case FuseTableInput.BurnReceived burn ->
                table.onPeerBurn(burn.from(), ModelGroup.epoch(burn.epoch()), ANY_CAUSE, NOW_NANOS);
            case FuseTableInput.Burn burn -> table.burn(ModelGroup.epoch(burn.epoch()), ANY_CAUSE, NOW_NANOS);
            case FuseTableInput.DoubtTimedOut over -> {
                table.settle(ModelGroup.epoch(over.epoch()), others(self, over.epoch()), true);
                yield List.of();
            }
            case FuseTableInput.Stalled stalled -> {
                table.stalled(stalled::nonce);
                yield List.of();
            }
            case FuseTableInput.Restarted start -> {
                table.restored(start.kept(), start::nonce, NOW_NANOS);
                yield List.of(new FuseEffect.Persist(table.persisted()));
            }
            case FuseTableInput.TimerFired woken -> List.of();
        };
    }

    /** Makes the calls that a member makes after each input. */
    private void advance(FuseTable table, MemberId self, List<FuseEffect> effects) {
        Optional<GroupEpoch> epoch = table.fuse(ModelGroup.NAME).map(EpochFuse::groupEpoch);
        epoch.ifPresent(e -> {
            effects.addAll(table.form(e));
            table.settle(e, others(self, (int) e.epoch()), false);
        });
    }

    private static FuseEffect withAnyCause(FuseEffect effect) {
        if (!(effect instanceof FuseEffect.Persist persist)) {
            return effect;
        }
        List<PersistedEpochs.PersistedEpoch> epochs = persist.kept().epochs().stream()
                .map(k -> new PersistedEpochs.PersistedEpoch(
                        k.roster(), k.state(), k.cause().map(cause -> ANY_CAUSE)))
                .toList();
        return new FuseEffect.Persist(new PersistedEpochs(epochs, persist.kept().tombstones()));
    }

    private Roster roster(int epoch) {
        return rosters.get(epoch - 1);
    }

    private List<MemberId> others(MemberId self, int epoch) {
        return roster(epoch).members().stream()
                .map(RosterMember::id)
                .filter(id -> !id.equals(self))
                .toList();
    }
}
