package dev.fusebox.core.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.probe.ProbeRound.Action;
import dev.fusebox.core.probe.ProbeRound.DirectProbe;
import dev.fusebox.core.probe.ProbeRound.IndirectProbe;
import dev.fusebox.core.probe.ProbeRound.Outcome;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds of 100 ms that begin at 1000 ms. */
class ProbeRoundTest {
    private static final long MS = 1_000_000L;
    private static final long START = 1_000 * MS;
    private static final MemberId H1 = new MemberId("h1");
    private static final MemberId H2 = new MemberId("h2");
    private static final MemberId H3 = new MemberId("h3");

    private static ProbeRound round(MemberId... helpers) {
        return new ProbeRound(77, START, 100 * MS, List.of(helpers), 3);
    }

    private static List<Action> at(ProbeRound round, long milliseconds) {
        return round.due(START + milliseconds * MS);
    }

    /** Runs the round by its deadlines without any answer. Returns "millis action" for each probe. */
    private static List<String> silentRun(ProbeRound round) {
        List<String> log = new ArrayList<>();
        long now = START;
        while (now != Nanos.NEVER) {
            long millis = (now - START) / MS;
            for (Action action : round.due(now)) {
                log.add(millis + (action instanceof IndirectProbe ask ? " ask " + ask.helper() : " direct"));
            }
            round.outcome().ifPresent(o -> log.add(millis + " " + o));
            assertThat(round.nextDeadlineNanos()).isGreaterThan(now);
            now = round.nextDeadlineNanos();
        }
        return log;
    }

    @Test
    void probeRoundAsksHelpersAfterAQuarterOfItsLengthWithoutAnAnswer() {
        assertThat(silentRun(round(H1, H2, H3)))
                .containsExactly("0 direct", "25 ask h1", "25 ask h2", "25 ask h3", "100 SILENT");
    }

    @Test
    void probeRoundRepeatsItsProbesEachQuarterWhenHelpersAreFew() {
        assertThat(silentRun(round(H1)))
                .containsExactly(
                        "0 direct",
                        "25 direct",
                        "25 ask h1",
                        "50 direct",
                        "50 ask h1",
                        "75 direct",
                        "75 ask h1",
                        "100 SILENT");
        assertThat(silentRun(round())).containsExactly("0 direct", "25 direct", "50 direct", "75 direct", "100 SILENT");
    }

    @Test
    void probeRoundSendsOnlyOneProbeAfterALateWakeUpInsteadOfCatchingUp() {
        ProbeRound round = round();
        assertThat(at(round, 0)).hasSize(1);
        assertThat(at(round, 80)).hasSize(1);
        assertThat(at(round, 81)).isEmpty();
    }

    @Test
    void probeRoundEndsAsIndirectWhenTheSubjectAnswersThroughAHelper() {
        ProbeRound round = round(H1, H2, H3);
        at(round, 0);
        round.answeredThroughHelper();
        assertThat(round.outcome()).contains(Outcome.INDIRECT);
        assertThat(at(round, 30)).isEmpty();
        assertThat(round.nextDeadlineNanos()).isEqualTo(Nanos.NEVER);
    }

    @Test
    void probeRoundEndsAtOnceWhenTheConnectionIsRefused() {
        ProbeRound round = round(H1, H2, H3);
        at(round, 0);
        round.refused();
        assertThat(round.outcome()).contains(Outcome.REFUSED);
        assertThat(at(round, 25)).as("helpers have nothing to add").isEmpty();
    }

    @Test
    void probeRoundEndsAsAcceptedWhenTheHostConnectsButTheProcessNeverAnswers() {
        ProbeRound round = round(H1, H2, H3);
        at(round, 0);
        round.accepted();
        assertThat(round.outcome()).as("its process may still answer").isEmpty();
        at(round, 100);
        assertThat(round.outcome()).contains(Outcome.ACCEPTED);
    }

    @Test
    void probeRoundStopsRepeatingTheDirectProbeOnceTheHostAcceptsTheConnection() {
        ProbeRound round = round();
        assertThat(at(round, 0)).containsExactly(new DirectProbe());
        round.accepted();
        assertThat(at(round, 25)).isEmpty();
        assertThat(at(round, 50)).isEmpty();
        assertThat(round.nextDeadlineNanos()).isEqualTo(START + 100 * MS);
    }

    /** max(50 ms, 10 x round trip). */
    @ParameterizedTest
    @CsvSource({"0, 50", "1, 50", "5, 50", "6, 60", "50, 500"})
    void probeRoundLastsTenRoundTripsAndAtLeastFiftyMilliseconds(long roundTripMillis, long lengthMillis) {
        assertThat(ProbeRound.lengthNanos(roundTripMillis * MS)).isEqualTo(lengthMillis * MS);
    }

    @Test
    void probeRoundSendsAllItsProbesWhenItsLengthIsNotDivisibleByFour() {
        ProbeRound round = new ProbeRound(1, START, 100 * MS + 3, List.of(H1), 3);
        assertThat(silentRun(round)).hasSize(8);
    }
}
