package dev.fusebox.lab.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.lab.CommandRun;
import java.util.List;
import org.junit.jupiter.api.Test;

class TableCommandTest {
    @Test
    void tableCommandListsTheNamesOfItsRowsWithoutDuplicates() {
        CommandRun run = CommandRun.of("", "table", "--list");

        assertThat(run.code()).isZero();
        assertThat(run.out().lines().map(l -> l.split(" ", 2)[0]))
                .contains(
                        "crash",
                        "kill",
                        "hang",
                        "deaf",
                        "partition",
                        "loss",
                        "blink",
                        "liars-accuse",
                        "churn",
                        "traffic")
                .doesNotHaveDuplicates();
    }

    @Test
    void tableCommandPrintsAMarkdownRowWithTheCommandThatReproducesIt() {
        CommandRun run = CommandRun.of("", "table", "kill", "--seeds", "2", "--largest", "5");

        List<String> lines = run.out().lines().toList();
        assertThat(lines).hasSize(3);
        assertThat(lines.get(0)).isEqualTo("| scenario | bound | figure | met | command |");
        assertThat(lines.get(2))
                .contains("| kill (refused), n = 3..32 | p50 <= 300 ms |", "n=3: 2 ms", "n=5: ")
                .contains("| yes | `./fusebox lab table kill --seeds 2 --largest 5` |")
                .doesNotContain("n=8");
        assertThat(run.code()).isZero();
        assertThat(run.err()).contains("kill: 3 members, 2 seeds");
    }

    @Test
    void tableCommandRejectsAnUnknownRowNameAndListsTheValidOnes() {
        CommandRun run = CommandRun.of("", "table", "quell");

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err())
                .contains("there is no row \"quell\", only crash, kill")
                .hasLineCount(1);
    }

    @Test
    void verdictTimeStatisticOfZeroRunsIsNaNAndMeetsNoBound() {
        RunStatistics nothing = new RunStatistics(List.of());

        assertThat(nothing.firstVerdict(0, 0.5)).isNaN();
        assertThat(nothing.firstVerdict(0, 0.5) <= 650).isFalse();
    }
}
