package dev.fusebox.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.AdvertisedEpoch;
import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The checker must reject each of these fuse tables, which break one rule each. */
class BrokenFuseTablesTest {
    private static final SearchBounds TWO_FAULTS = SearchBounds.of(3, true, 2);

    /** Delegates to the real table; a subclass breaks one rule. */
    private abstract static class DelegatingRules implements FuseTableRules {
        private final FuseTableRules right = new RealFuseTable(ModelGroup.rosters(TWO_FAULTS));

        @Override
        public FuseTable empty(MemberId self) {
            return right.empty(self);
        }

        @Override
        public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
            return right.apply(self, before, input);
        }

        @Override
        public EpochAdvertisement show(FuseTable table, MemberId to, boolean reply, long nonce) {
            return right.show(table, to, reply, nonce);
        }
    }

    private static SearchResult.Violation found(FuseTableRules wrong) {
        return found(wrong, TWO_FAULTS);
    }

    private static SearchResult.Violation found(FuseTableRules wrong, SearchBounds bounds) {
        return new StateSpaceSearch(new FuseModel(bounds, wrong), 3_000_000, states -> {})
                .run()
                .violation()
                .orElseThrow();
    }

    private static EpochAdvertisement shows(EpochAdvertisement list, boolean kept) {
        List<AdvertisedEpoch> first = List.of(new AdvertisedEpoch(ModelGroup.epoch(1), 1, kept));
        return list.epochs().isEmpty()
                ? new EpochAdvertisement(first, list.reply(), list.unsure(), list.nonce())
                : list;
    }

    @Test
    void modelCheckerCatchesABurnThatIsNotifiedBeforeItIsPersisted() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                Outcome outcome = super.apply(self, before, input);
                List<FuseEffect> effects = new ArrayList<>(outcome.effects());
                effects.sort(
                        (a, b) -> Boolean.compare(a instanceof FuseEffect.Persist, b instanceof FuseEffect.Persist));
                return new Outcome(outcome.after(), effects);
            }
        };
        SearchResult.Violation violation = found(wrong);
        assertThat(violation.rule()).isEqualTo("told before the disk knew");
        assertThat(violation.trace()).hasSize(1);
    }

    @Test
    void modelCheckerCatchesASignalCallThatReturnsBeforeTheBurnIsPersisted() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return input instanceof FuseTableInput.Burn
                        ? new Outcome(super.apply(self, before, input).after(), List.of())
                        : super.apply(self, before, input);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("signal returned before the disk knew");
    }

    @Test
    void modelCheckerCatchesABurnThatIsForwardedBeforeItIsPersisted() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                Outcome outcome = super.apply(self, before, input);
                List<FuseEffect> effects = new ArrayList<>(outcome.effects());
                effects.sort((a, b) ->
                        Boolean.compare(b instanceof FuseEffect.ForwardBurn, a instanceof FuseEffect.ForwardBurn));
                return new Outcome(outcome.after(), effects);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("passed on before the disk knew");
    }

    @Test
    void modelCheckerCatchesAMemberThatAdvertisesABurntEpoch() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public EpochAdvertisement show(FuseTable table, MemberId to, boolean reply, long nonce) {
                return shows(super.show(table, to, reply, nonce), false);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("shows an epoch after it was told of its burn");
    }

    @Test
    void modelCheckerCatchesAMemberThatOverlooksAPeerDroppingAnEpoch() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return super.apply(
                        self,
                        before,
                        input instanceof FuseTableInput.AdvertisementReceived shown
                                ? new FuseTableInput.AdvertisementReceived(
                                        shown.from(), shown.session(), shows(shown.list(), true))
                                : input);
            }
        };
        assertThat(found(wrong).rule())
                .isIn("somebody is never told", "says that all is well, having slept while all others were told");
    }

    @Test
    void modelCheckerCatchesAMemberThatMistakesARestartedPeerForItsOldSession() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return super.apply(
                        self,
                        before,
                        input instanceof FuseTableInput.AdvertisementReceived shown
                                ? new FuseTableInput.AdvertisementReceived(
                                        shown.from(), new Session(1, 1), shown.list())
                                : input);
            }
        };
        assertThat(found(wrong, SearchBounds.of(3, true, 1)).rule()).isEqualTo("somebody is never told");
    }

    @Test
    void modelCheckerCatchesAMemberThatAcceptsAStaleReplyToARevalidation() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return super.apply(
                        self,
                        before,
                        input instanceof FuseTableInput.AdvertisementReceived shown
                                ? new FuseTableInput.AdvertisementReceived(
                                        shown.from(), shown.session(), answering(before, shown.list()))
                                : input);
            }
        };
        SearchBounds bounds = new SearchBounds(3, 1, true, 3, 0, 1, 1, 0, 1, 0, 1);
        assertThat(found(wrong, bounds).rule())
                .isEqualTo("says that all is well, having slept while all others were told");
    }

    private static EpochAdvertisement answering(FuseTable table, EpochAdvertisement list) {
        long nonce = table.fuse(ModelGroup.NAME).map(p -> p.doubt().nonce()).orElse(0L);
        return new EpochAdvertisement(list.epochs(), list.reply(), list.unsure(), nonce);
    }

    @Test
    void modelCheckerCatchesAFuseTableThatForgetsTombstonesOfBurntEpochs() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return input instanceof FuseTableInput.GroupRemoved
                        ? new Outcome(
                                empty(self), super.apply(self, before, input).effects())
                        : super.apply(self, before, input);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("an epoch that burnt is in force again");
    }

    @Test
    void modelCheckerCatchesABurntEpochThatIsRestoredAsIntact() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return super.apply(
                        self,
                        before,
                        input instanceof FuseTableInput.Restarted start
                                ? new FuseTableInput.Restarted(asIntact(start.kept()), start.nonce())
                                : input);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("an epoch that burnt is in force again");
    }

    private static PersistedEpochs asIntact(PersistedEpochs kept) {
        return new PersistedEpochs(
                kept.epochs().stream()
                        .map(k -> new PersistedEpochs.PersistedEpoch(k.roster(), FuseState.INTACT, Optional.empty()))
                        .toList(),
                List.of());
    }

    @Test
    void modelCheckerCatchesAnEpochThatBurnsOnlyBecauseOfAStall() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                return super.apply(
                        self, before, input instanceof FuseTableInput.Stalled ? new FuseTableInput.Burn(1) : input);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("burnt without a cause");
    }

    @Test
    void modelCheckerCatchesABurnThatIsNotifiedTwice() {
        FuseTableRules wrong = new DelegatingRules() {
            @Override
            public Outcome apply(MemberId self, FuseTable before, FuseTableInput input) {
                Outcome outcome = super.apply(self, before, input);
                List<FuseEffect> effects = new ArrayList<>(outcome.effects());
                outcome.effects().stream()
                        .filter(FuseEffect.NotifyBurnt.class::isInstance)
                        .forEach(effects::add);
                return new Outcome(outcome.after(), effects);
            }
        };
        assertThat(found(wrong).rule()).isEqualTo("told twice");
    }
}
