package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.http.Json;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.ErrorTraits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the traits of what {@code fusebox-run} reports for whole logs of PyTorch and NCCL. Its {@code
 * whole_logs_test.go} checks that the file of reports is true. Each error occurs at several ranks, nodes, times and
 * addresses.
 */
class WholeLogsTest {
    private static final Path REPORTS = Path.of("../run/cmd/fusebox-run/testdata/reports.json");

    record Report(String log, String peer, String decisiveLine, String errorLines, String summary) {
        /** The logs of one error differ in how the rank has ended. */
        String error() {
            return log.replaceFirst("\\..*", "");
        }

        ErrorTraits traits() {
            return send(Map.of("epoch", "1", "decisiveLine", decisiveLine, "errorLines", errorLines))
                    .getTraits();
        }

        @Override
        public String toString() {
            return log + " beside " + peer;
        }
    }

    static List<Report> reports() throws IOException {
        return ((List<?>) Json.tree(Files.readString(REPORTS)).orElseThrow())
                .stream()
                        .map(entry -> (Map<?, ?>) entry)
                        .map(fields -> new Report(
                                String.valueOf(fields.get("log")),
                                String.valueOf(fields.get("peer")),
                                String.valueOf(fields.get("decisiveLine")),
                                String.valueOf(fields.get("errorLines")),
                                String.valueOf(fields.get("summary"))))
                        .toList();
    }

    @Test
    void eachErrorHasOneFingerprintThatNoOtherErrorHas() throws IOException {
        Map<String, Set<Integer>> byError = reports().stream()
                .collect(Collectors.groupingBy(
                        Report::error,
                        Collectors.mapping(report -> report.traits().getFingerprint(), Collectors.toSet())));

        assertThat(byError)
                .containsKeys("ecc", "assert", "timeout")
                .allSatisfy((error, fingerprints) ->
                        assertThat(fingerprints).as(error).hasSize(1));
        assertThat(byError.values()).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @MethodSource("reports")
    void onlyLackOfMemoryIsOutOfMemoryAndOnlyADeadLinkNamesItsPeer(Report report) {
        assertThat(report.traits().getOutOfMemory()).isEqualTo(report.error().startsWith("memory"));
        assertThat(report.traits().getPeerAddress()).isEqualTo(report.error().equals("link") ? report.peer() : "");
    }

    @ParameterizedTest
    @MethodSource("reports")
    void withheldLinesGiveTheSameTraitsAndNoText(Report report) {
        CommandFailure sent =
                send(Map.of("epoch", "1", "decisiveLine", report.decisiveLine(), "withheldLines", report.errorLines()));

        assertThat(sent.getTraits()).isEqualTo(report.traits());
        assertThat(sent.getDecisiveLine()).isEmpty();
        assertThat(sent.getError().getLinesList()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("reports")
    void summaryStandsForTheWithheldLinesAndChangesNoTrait(Report report) {
        CommandFailure sent = send(Map.of(
                "epoch",
                "1",
                "decisiveLine",
                report.decisiveLine(),
                "withheldLines",
                report.errorLines(),
                "summary",
                report.summary() + "\npointer"));

        assertThat(sent.getTraits()).isEqualTo(report.traits());
        assertThat(sent.getDecisiveLine()).isEqualTo(report.summary());
        assertThat(sent.getError().getLinesList()).containsExactly(report.summary(), "pointer");
        assertThat(ErrorLines.traits(sent.getError().getLinesList()).getOutOfMemory())
                .isEqualTo(report.traits().getOutOfMemory());
    }

    /** A stored incident has no decisive line. No line of a killed rank tells its error. */
    @Test
    void linesAloneGiveTheSameTraitsUnlessTheRankWasKilled() throws IOException {
        assertThat(reports())
                .filteredOn(report -> !report.error().equals("segfault"))
                .allSatisfy(report -> assertThat(
                                ErrorLines.traits(report.errorLines().lines().toList()))
                        .isEqualTo(report.traits()));
    }

    @Test
    void headOfAStackIsNotTakenForTheErrorOfAStoredIncident() {
        List<String> lines = List.of("  what():  odd", "Exception raised from run at a.cpp:1", "frame #0: f");

        assertThat(ErrorLines.headline("", lines)).isEqualTo("odd");
    }

    @ParameterizedTest
    @CsvSource({
        "ValueError: nan at step 7, ValueError: nan at step 8, false",
        "KeyError: bias, KeyError: weight, false",
        "[rank1]: KeyError: bias, KeyError: bias, true",
        "closed by remote peer alpha.example<1>, closed by remote peer beta<22>, true"
    })
    void fingerprintKeepsWordsAndStepsButNoRanksOrHosts(String one, String other, boolean equal) {
        assertThat(fingerprint(one) == fingerprint(other)).isEqualTo(equal);
    }

    private static int fingerprint(String decisive) {
        return ErrorLines.traits(decisive, List.of()).getFingerprint();
    }

    private static CommandFailure send(Map<String, String> fields) {
        List<CommandFailure> sent = new ArrayList<>();
        new CommandFailures(sent::add).report("g", fields, Optional.empty(), new CommandFailuresTest.Responses());
        return sent.getFirst();
    }
}
