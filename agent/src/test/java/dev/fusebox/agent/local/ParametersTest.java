package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.http.Request;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms in which programs write the parameters of a request. */
class ParametersTest {
    private final List<String> warnings = new ArrayList<>();
    private final IgnoredParameters ignored = new IgnoredParameters(warnings::add);
    private final ApplicationHealth application = new ApplicationHealth(new TestingEnvironment(input -> {}));
    private final ProgressReports progress = new ProgressReports(application, ignored);

    private static Request post(String path, String query, String body) {
        Map<String, String> parameters =
                query.isEmpty() ? Map.of() : Map.of(query.split("=", 2)[0], query.split("=", 2)[1]);
        return new Request("POST", List.of(path.split("/")), parameters, Map.of(), body);
    }

    private Optional<Long> stepOf(String query, String body) {
        Request request = post("v1/progress", query, body);
        ignored.check(request);
        progress.report(request);
        assertThat(application.progress()).isEqualTo(1);
        return application.takeStep().map(Sample.Step::number);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''             | {"step": 14}                     | 14
            ''             | {"step": 2.0}                    | 2
            ''             | {"step": 1e3}                    | 1000
            ''             | {"step": " 14 "}                 | 14
            ''             | {"global_step": 7}               | 7
            ''             | {"globalStep": 7}                | 7
            ''             | {"step": null, "global_step": 7} | 7
            ''             | {"step": 3, "global_step": 7}    | 3
            ''             | \uFEFF{"step": 14}               | 14
            step=14        | ''                               | 14
            global_step=14 | {}                               | 14
            step=14        | {"step": 3}                      | 3
            """)
    void progressReadsTheStepWithoutAWarning(String query, String body, long step) {
        assertThat(stepOf(query, body)).hasValue(step);
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{}", "{\"step\": null}"})
    void progressWithoutAStepIsASignOfLifeWithoutAWarning(String body) {
        assertThat(stepOf("", body)).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''        | {"step": 2.5}          | "step"
            ''        | {"step": -1}           | "step"
            ''        | {"step": 1e999999999}  | "step"
            ''        | {"step": 1e-999999999} | "step"
            ''        | {"step": "warm-up"}    | "step"
            ''        | {"step": [14]}         | "step"
            ''        | {"iteration": 14}      | "iteration"
            ''        | {"state": {"step": 1}} | "state"
            step=many | ''                     | "step"
            batch=14  | ''                     | "batch"
            """)
    void progressWithAnUnusableStepIsASignOfLifeWithAWarningThatNamesIt(String query, String body, String name) {
        assertThat(stepOf(query, body)).isEmpty();
        assertThat(warnings).singleElement().asString().contains("/v1/progress", name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v1/leave           | ''        | {"reason": "done", "rank": 0} | "rank"
            v1/leave           | ''        | {"reason": ["done"]}          | "reason"
            v1/groups/g/signal | epoch=3   | ''                            | "epoch"
            v1/groups/g/await  | timeout=5 | ''                            | "timeout"
            """)
    void ignoredParameterIsLoggedOnce(String path, String query, String body, String name) {
        ignored.check(post(path, query, body));
        ignored.check(post(path, query, body));
        assertThat(warnings).singleElement().asString().contains(name);
    }

    @Test
    void warningsStopAtTheLimitWhenEveryRequestHasAnotherField() {
        for (int i = 0; i < 1_000; i++) {
            ignored.check(post("v1/progress", "", "{\"loss" + i + "\": 1}"));
        }
        assertThat(warnings).hasSize(IgnoredParameters.MAX_WARNINGS);
    }

    @Test
    void fieldThatIsNullCountsAsAbsent() {
        assertThat(Json.plainFields("{\"epoch\": null, \"reason\": \"null\"}")).hasValue(Map.of("reason", "null"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"40", "40.0", "4e1", "+40", " 40\n", "040"})
    void wholeNumberIsReadInEveryNotation(String text) {
        assertThat(WholeNumber.parse(text, 0, 40)).isEqualTo(OptionalLong.of(40));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "41", "-1", "0.5", "1,0", "NaN", "true", "9223372036854775808"})
    void wholeNumberIsEmptyForOtherTextOrOutsideItsRange(String text) {
        assertThat(WholeNumber.parse(text, 0, 40)).isEmpty();
    }

    @Test
    void lowestStepOfThePodsProcessesCountsUntilItsLifelineCloses() {
        Runnable close = application.lifelineOpened(new Caller("hung", false));
        reportSteps("hung", "1", "2");
        reportSteps("healthy", "1", "2", "3");
        assertThat(application.takeStep().map(Sample.Step::number)).hasValue(2L);

        close.run();
        reportSteps("healthy", "4");
        assertThat(application.takeStep().map(Sample.Step::number)).hasValue(4L);
    }

    private void reportSteps(String process, String... steps) {
        for (String step : steps) {
            progress.report(new Request(
                    "POST", List.of("v1", "progress"), Map.of("step", step), Map.of("fusebox-process", process), ""));
        }
    }

    @ParameterizedTest
    @CsvSource({"OtherDeparts, OTHER_DEPARTS", "'', REQUESTED", "OfALaterRelease, REQUESTED"})
    void supervisorsSignalWithoutAKnownTriggerCountsAsRequested(String sent, Trigger read) {
        Request request = post("v1/groups/g/signal", "", "{\"trigger\":\"" + sent + "\"}");

        assertThat(LocalApi.trigger(request)).isEqualTo(read);
    }
}
