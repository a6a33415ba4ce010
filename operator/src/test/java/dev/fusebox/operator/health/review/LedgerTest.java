package dev.fusebox.operator.health.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.health.judgement.RuleReason;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.roster.TestingPolicy;
import dev.fusebox.operator.roster.TestingSpec;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What was spent is known, or nothing is paid. */
class LedgerTest {
    private static final long SECOND = 1_000_000_000L;
    private static final String LINEAGE = "ReplicaSet/o1";

    /** As the first release wrote it: that group has spent all that it had, and so has the owner of its pods. */
    private static final String FIRST_RELEASE = """
            {"version":1,"groups":[{"key":"uid-of-cart","stalled":true,"agesNanos":[1000000000]}],\
            "lineages":[{"key":"ReplicaSet/o1","stalled":true,"agesNanos":[1000000000]}],\
            "cluster":{"key":"","stalled":false,"agesNanos":[1000000000]},"paid":["i-0"]}""";

    private final Restraints restraints = new Restraints();
    private long nowNanos = SECOND;

    /** A group that may act once, whose annotation has that value. */
    private static Docket docket(Mode mode, String resume) {
        TestingSpec spec =
                new TestingSpec().policy(new TestingPolicy(mode).maxActions(1).policy());
        return new Docket(
                spec.manual(resume).spec(),
                new GroupState(
                        "shop/cart",
                        1,
                        1,
                        Fuse.INTACT,
                        2,
                        List.of(),
                        List.of(),
                        List.of(),
                        0,
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        RemediationView.EMPTY,
                        List.of(),
                        ProgressReport.getDefaultInstance()),
                new CaseFile());
    }

    private boolean pays(String id, String resume) {
        return pays(restraints, id, resume);
    }

    private boolean pays(Restraints from, String id, String resume) {
        return from.pay(docket(Mode.ENFORCE, resume), LINEAGE, "", id, nowNanos);
    }

    @Test
    void nothingIsPaidBeforeItWasRead() {
        assertThat(pays("i-1", "")).isFalse();
        assertThat(restraints.ledgerRead(Optional.of(""), nowNanos)).isTrue();
        assertThat(pays("i-1", "")).isTrue();
    }

    @Test
    void aDamagedOneIsNoEmptyOne() {
        for (String damaged : List.of("{\"version\":1,\"groups\":[{\"key\":\"g\"}]", "{\"version\":9}")) {
            assertThat(restraints.ledgerRead(Optional.of(damaged), nowNanos)).isFalse();
            assertThat(pays("i-1", "")).isFalse();
        }
    }

    @Test
    void peopleAreToldThatItCannotBeReadUntilItIs() {
        Docket docket = docket(Mode.ENFORCE, "");
        assertThat(restraints.against(docket)).isEmpty();
        restraints.ledgerRead(Optional.empty(), nowNanos);
        assertThat(restraints.against(docket)).containsExactly(RuleReason.LEDGER_UNKNOWN);
        restraints.ledgerRead(Optional.of(""), nowNanos);
        assertThat(restraints.against(docket)).isEmpty();
    }

    @Test
    void oneThatCouldNotBeReadIsNoEmptyOne() {
        restraints.ledgerRead(Optional.of(""), nowNanos);
        assertThat(restraints.ledgerRead(Optional.empty(), nowNanos)).isFalse();
        assertThat(pays("i-1", "")).isFalse();
    }

    @Test
    void anActionIsPaidForOnceAlsoByTheNextOperator() {
        restraints.ledgerRead(Optional.of(""), nowNanos);
        pays("i-1", "");
        assertThat(pays("i-2", "")).as("maxActions is 1").isFalse();
        Restraints next = new Restraints();
        assertThat(next.ledgerRead(Optional.of(restraints.ledger(nowNanos)), nowNanos))
                .isTrue();
        assertThat(pays(next, "i-2", "")).isFalse();
        assertThat(pays(next, "i-1", "")).isTrue();
    }

    @Test
    void aPersonsNewWordGivesTheGroupItsBudgetBackWhoeverLeadsThen() {
        restraints.ledgerRead(Optional.of(""), nowNanos);
        pays("i-1", "seen-1");
        assertThat(restraints.groupSpent(docket(Mode.ENFORCE, "seen-1").spec())).isTrue();
        Restraints next = new Restraints();
        next.ledgerRead(Optional.of(restraints.ledger(nowNanos)), nowNanos);
        assertThat(pays(next, "i-2", "seen-1")).isFalse();
        assertThat(next.groupSpent(docket(Mode.ENFORCE, "seen-2").spec())).isFalse();
        assertThat(pays(next, "i-2", "seen-2")).isTrue();
    }

    @Test
    void whatTheFirstReleaseSpentIsSpent() {
        assertThat(restraints.ledgerRead(Optional.of(FIRST_RELEASE), nowNanos)).isTrue();
        assertThat(restraints.groupSpent(docket(Mode.ENFORCE, "seen-1").spec())).isTrue();
        assertThat(restraints.lineageSpent(docket(Mode.ENFORCE, "seen-1").spec(), List.of(LINEAGE)))
                .isTrue();
        assertThat(restraints.groupSpent(docket(Mode.ENFORCE, "seen-2").spec())).isFalse();
    }
}
