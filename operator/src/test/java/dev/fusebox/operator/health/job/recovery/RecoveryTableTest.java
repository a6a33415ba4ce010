package dev.fusebox.operator.health.job.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RecoveryTableTest {
    private static final Pattern RULE_IN_MANUAL = Pattern.compile("(?m)^\\| \\*([a-z ]+)\\* \\|");

    static List<Story> stories() throws IOException {
        List<Story> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(Story.FOLDER)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".txt"))
                    .sorted()
                    .toList()) {
                all.addAll(Story.read(file));
            }
        }
        return all;
    }

    static List<Rule<?, ?>> rows() {
        return RecoveryTable.ALL_ROWS;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("stories")
    void tableDecidesAsTheStorySays(Story story) {
        assertThat(story.lines()).anyMatch(line -> line.startsWith("=> "));
        assertThat(story.firstMismatch(RecoveryTable.COMPLETE, answer -> answer))
                .isEmpty();
    }

    /** The names of rows are left out of the comparison, so the story must fail for a wrong action. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("rows")
    void firstStoryOfEachRowFailsWithoutThatRow(Rule<?, ?> row) throws IOException {
        Set<Rule<?, ?>> others = new HashSet<>(RecoveryTable.ALL_ROWS);
        others.remove(row);
        Story story = Story.read(Story.FOLDER.resolve(row.words().replace(' ', '-') + ".txt"))
                .getFirst();

        assertThat(story.firstMismatch(new RecoveryTable(others), answer -> answer.replaceAll(" \\([a-z ]+\\)", "")))
                .isPresent();
    }

    @Test
    void manualListsTheRowsInTheirOrder() throws IOException {
        String manual = Files.readString(Path.of("../docs/reference/recovery.md"));

        assertThat(RULE_IN_MANUAL.matcher(manual).results().map(row -> row.group(1)))
                .containsExactlyElementsOf(rows().stream().map(Rule::words).toList());
    }
}
