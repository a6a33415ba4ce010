package dev.fusebox.world.life;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.Slowness;
import dev.fusebox.world.cluster.Slowness.Cause;
import dev.fusebox.world.life.Fault.Kind;
import dev.fusebox.world.life.SlownessReferee.Rule;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After four and a half hours, one of three nodes makes each step a quarter longer, so a fifth of the time is lost. */
class SlowNodesTest {
    private static final int HOUR = 3_600;
    private static final int FAULT_AT = 16_200;

    @Test
    void jobLeavesANarrowLinkOnceThatHasCostMoreThanItsUnsavedWork() {
        Account account = play("days=2 unsaved=3600", Cause.PCIE_WIDTH, Rival.FUSEBOX);

        assertThat(account.findings).isEmpty();
        assertThat(account.interruptions).isEqualTo(1);
        assertThat(account.looks).isZero();
        assertThat(account.lostToSlowNodes()).isBetween(1.0 * HOUR, 2.5 * HOUR);
    }

    /** Until it has measured a restart, the operator takes a move to cost 1200 s. The unsaved work would be over 2000 s. */
    @Test
    void jobThatSavesOnASignalLeavesASlowPortWithoutLosingWork() {
        Account account = play("days=1 save-within=60", Cause.PORT_RATE, Rival.FUSEBOX);

        assertThat(account.findings).isEmpty();
        assertThat(account.interruptions).isEqualTo(1);
        assertThat(account.lostToSlowNodes()).isBetween(1_200.0, 1_600.0);
    }

    @Test
    void personDrainsANodeWithHiddenLinksADayAfterTheAlert() {
        Account account = play("days=2 unsaved=3600 sysfs=hidden", Cause.PCIE_WIDTH, Rival.FUSEBOX);

        assertThat(account.findings).isEmpty();
        assertThat(List.of(account.alerts, account.looks, account.interruptions))
                .containsExactly(1, 1, 0);
        assertThat(account.lostToSlowNodes()).isBetween(24.0 * HOUR / 5, 25.0 * HOUR / 5 + HOUR);
    }

    @Test
    void personDrainsASlowNodeAfterAWeekWithoutAnAlert() {
        Account account = play("days=10 checkpoint=30", Cause.HEAT, Rival.WITHOUT);

        assertThat(account.looks).isEqualTo(1);
        assertThat(account.lostToSlowNodes()).isCloseTo(7.0 * Settings.DAY / 5, withinPercentage(1));
    }

    @Test
    void slowNodeCostsItsShareUntilTheEndWithoutThePerson() {
        Account account = play("days=10 person=no", Cause.HEAT, Rival.WITHOUT);

        assertThat(account.lostToSlowNodes()).isCloseTo((10.0 * Settings.DAY - FAULT_AT) / 5, withinPercentage(0.1));
    }

    @Test
    void drainOfAProgramThatNeverSavesCostsAllItsWork() {
        Account account = play("days=10 checkpoint=never", Cause.HEAT, Rival.WITHOUT);

        assertThat(account.lostToSlowNodes()).isCloseTo(FAULT_AT + 7.0 * Settings.DAY, withinPercentage(1));
    }

    @Test
    void refereeFindsAnInterruptionAnAlertAndARecordWithoutASlowNode() {
        Account account = play("days=1", List.of(), Rival.FUSEBOX, life -> {
            SimGroup group = life.world.groups.getFirst();
            life.world.api.merge(group.path + "/status", "{'status':{'pace':{'slowdown':{}}}}");
            life.world.operators.groupsDelayed = true;
            life.world.after(5, () -> life.world.operators.groupsDelayed = false);
            life.world.referee.onRecord.accept(
                    group.pod(0).node, ApiServerModel.parse("{\"what\":\"Slow\",\"group\":\"job/job\"}"));
            life.world.after(600, group.pod(0)::evict);
        });

        assertThat(account.findings)
                .extracting(SlownessReferee.Finding::rule)
                .containsExactly(Rule.RECORD, Rule.ALERT, Rule.INTERRUPTION);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void innocentMonthBreaksNoRule(int seed) {
        InnocentMonth month = InnocentMonth.play(seed);

        assertThat(month.failures()).as(month::timeline).isEmpty();
        assertThat(month.account().alerts).isPositive();
    }

    private static Account play(String words, Cause cause, Rival rival) {
        Fault fault = new Fault(
                Kind.SLOW_NODE, 1, FAULT_AT, 30 * Settings.DAY, false, Optional.of(new Slowness(cause, 0.25)));
        return play(words, List.of(fault), rival, life -> {});
    }

    private static Account play(String words, List<Fault> faults, Rival rival, Consumer<Life> atFault) {
        Settings settings = Settings.parse("servers=3 spares=2 habits=none " + words);
        try (Life life = new Life(settings, faults, new Ideal(settings, faults), rival)) {
            life.world.after(FAULT_AT, () -> atFault.accept(life));
            life.playFaults(settings.seconds());
            assertThat(life.account.violations).isEmpty();
            return life.account;
        }
    }
}
