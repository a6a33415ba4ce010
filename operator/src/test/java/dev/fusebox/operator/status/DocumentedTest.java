package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.CASE;
import static dev.fusebox.operator.status.Groups.restart;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.rules.Reason;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** tools/generate writes the tables of docs/reference/status.md from the sources' text. It has missed no constant. */
class DocumentedTest {
    private static String section(String title) throws IOException {
        String page = Files.readString(Path.of("../docs/reference/status.md"));
        int from = page.indexOf("## " + title + "\n");
        int to = page.indexOf("\n## ", from);
        return page.substring(from, to < 0 ? page.length() : to);
    }

    private static Set<String> words(String section) {
        return Arrays.stream(section.split("[^A-Za-z]+")).collect(Collectors.toSet());
    }

    private static List<String> constants(Class<?> holder) throws IllegalAccessException {
        List<String> values = new ArrayList<>();
        for (Field constant : holder.getDeclaredFields()) {
            if (constant.getType() == String.class) {
                values.add((String) constant.get(null));
            }
        }
        return values;
    }

    @Test
    void statusReferenceListsEveryConditionReason() throws IOException, IllegalAccessException {
        List<String> reasons = constants(ConditionReason.class);
        Arrays.stream(RemediationView.Stall.Kind.values())
                .map(ConditionReason::of)
                .forEach(reasons::add);
        assertThat(reasons).hasSizeGreaterThan(30);
        assertThat(words(section("Conditions"))).containsAll(reasons);
    }

    @Test
    void statusReferenceListsEveryProblemAndOutcome() throws IOException, IllegalAccessException {
        assertThat(words(section("Problems"))).containsAll(constants(ProblemReason.class));
        assertThat(words(section("Protection")))
                .containsAll(Arrays.stream(Protection.Outcome.values())
                        .map(outcome -> Reason.camelCase(outcome.name()))
                        .toList());
    }

    @Test
    void statusReferenceListsExactlyTheKnownEventReasons() throws IOException, IllegalAccessException {
        List<String> rows = section("Events")
                .lines()
                .filter(line -> line.matches("\\| `[A-Z][A-Za-z]+` \\| (Warning|Normal) .*"))
                .map(line -> line.substring(3, line.indexOf('`', 3)))
                .toList();
        assertThat(rows)
                .containsExactlyInAnyOrderElementsOf(constants(EventReason.class))
                .contains(
                        ConditionReason.MEMBER_HANGS,
                        ConditionReason.JOB_SLOWER,
                        ConditionReason.MEMBER_STRAGGLES,
                        ConditionReason.INVALID_SPEC,
                        ConditionReason.UNKNOWN_VALUE,
                        ProblemReason.OPTION_IGNORED);
    }

    @Test
    void everyHealthEventHasItsReasonAndTypeInTheStatusReference() throws IOException {
        List<HealthEvent> all = List.of(
                new HealthEvent.Suspected("p"),
                new HealthEvent.Failed(CASE),
                new HealthEvent.Recovered(CASE),
                new HealthEvent.Ended("p", "Evicted"),
                new HealthEvent.Left("p"),
                new HealthEvent.SteppedAside("Why."),
                new HealthEvent.Waits("1 of 2 members (p)"),
                new HealthEvent.ActionPlanned(restart("a"), ""),
                new HealthEvent.ActionTaken(restart("a"), "Obeyed", ""),
                new HealthEvent.ActionSkipped(restart("a"), "NoQuorum", ""),
                new HealthEvent.DryRun(restart("a")),
                new HealthEvent.LeftServices(restart("a"), ""),
                new HealthEvent.BackInServices(restart("a"), 1),
                new HealthEvent.NodeCordoned("n", "u", ""),
                new HealthEvent.NodeUncordoned("n", "u", ""),
                new HealthEvent.ReporterQuarantined("p", ""));
        assertThat(all).hasSize(HealthEvent.class.getPermittedSubclasses().length);
        String table = section("Events");
        assertThat(all).allSatisfy(healthEvent -> {
            GroupEvent event = EventComposer.of(healthEvent);
            assertThat(table)
                    .contains("| `" + event.reason() + "` | " + (event.warning() ? "Warning" : "Normal") + " |");
        });
    }
}
