package dev.fusebox.agent.application;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A supervisor has replaced a lifeline whose answer was late. In an order, A opens the lifeline that a closes. */
class TwoLifelinesTest {
    private static final Caller RUN = new Caller("run", true);
    private static final int PAST_ALL_TIMERS_MILLISECONDS = 5_000;

    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final ApplicationHealth health = new ApplicationHealth(agent);
    private final Map<Character, Runnable> closers = new HashMap<>();

    /** Plays the steps with a pause after each. L is the supervisor's leave, and R announces a restart. */
    private void play(String steps, int pauseMilliseconds) {
        for (char step : steps.toCharArray()) {
            switch (step) {
                case 'A', 'B' -> closers.put(Character.toLowerCase(step), health.lifelineOpened(RUN));
                case 'L' -> health.leave(RUN, "");
                case 'R' -> health.restarting(RUN);
                default -> requireNonNull(closers.remove(step)).run();
            }
            agent.run(pauseMilliseconds);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "ABab,0", "ABba,0", "BAab,0", "BAba,0", "AaBb,0", "BbAa,0",
        "ABab,500", "ABba,500", "BAab,500", "BAba,500", "AaBb,500", "BbAa,500"
    })
    void applicationIsWellUntilTheLastLifelineClosesInEveryOrder(String order, int pauseMilliseconds) {
        play(order.substring(0, 3), pauseMilliseconds);
        agent.run(PAST_ALL_TIMERS_MILLISECONDS);
        assertThat(agent.reported).endsWith("well");

        play(order.substring(3), PAST_ALL_TIMERS_MILLISECONDS);
        agent.run(100);
        assertThat(agent.reported).endsWith("ended");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ABa", "ABb", "BAa", "BAb"})
    void closedLifelineIsNeverReportedWhileItsSupervisorHoldsAnother(String order) {
        play(order, PAST_ALL_TIMERS_MILLISECONDS);

        assertThat(agent.reported).containsExactly("well");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALBab", "ALBba", "ABLab", "ABLba", "ABaLb", "ABbLa"})
    void supervisorsLeaveCoversBothLifelinesInEveryOrder(String order) {
        play(order, PAST_ALL_TIMERS_MILLISECONDS);

        assertThat(agent.reported).containsExactly("well", "away");
        assertThat(health.finished()).isTrue();
    }

    @Test
    void announcedRestartOutlastsTheLifelineThatWasOpenThen() {
        Runnable closeCommand = health.lifelineOpened(new Caller("command", false));
        play("ARBa", 0);

        closeCommand.run();

        assertThat(agent.reported).containsOnly("well");
    }

    /** A client closes a lifeline to report a failure, and two supervisors without a name cannot be told apart. */
    @ParameterizedTest
    @CsvSource({"client,false", "'',true"})
    void closedLifelineOfAnyOtherHolderIsAFailureDespiteASecondOne(String process, boolean supervisor) {
        Caller holder = new Caller(process, supervisor);
        health.lifelineOpened(holder);

        health.lifelineOpened(holder).run();

        agent.run(100);
        assertThat(agent.reported).endsWith("ended");
    }
}
