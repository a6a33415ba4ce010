package dev.fusebox.world.life;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.life.Bounds.Bound;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dfusebox.world.life='days=30 seed=2'} chooses another life, which has no expected failures. */
class LivesTest {
    private static final Path FOLDER = Path.of("target/life");

    private static final String NO_SUSPECT =
            "both ends of a link blame the other, so the job restarts on the same nodes until it has no restart left";
    private static final String BROKEN_SPARE =
            "Fusebox keeps no record of nodes, so a new pod lands on a spare that is still broken";
    private static final String SLOW_NODE = "the job stays on a slow node until its repair";

    private static final Map<String, String> SHORT_MARKS = Map.of(
            "no call after dead link", NO_SUSPECT,
            "cost of dead link", NO_SUSPECT,
            "less time lost than without Fusebox", NO_SUSPECT,
            "less time lost than with a checker", NO_SUSPECT);

    private static final Map<String, String> YEAR_MARKS = Map.ofEntries(
            entry("no call after dead link", NO_SUSPECT),
            entry("cost of dead link", NO_SUSPECT),
            entry("no call after crash", "a dead link has come just before; " + NO_SUSPECT),
            entry("no call after GPU raises", BROKEN_SPARE),
            entry("cost of GPU raises", BROKEN_SPARE),
            entry("no call after drain", BROKEN_SPARE),
            entry("cost of GPU hangs", "a restart for a hang has no suspect, and the limit for a pause keeps growing"),
            entry("no call after out of memory", "each killed container spends one of the JobSet's three restarts"),
            entry("no call after storage outage", "after five failures, each further one spends a restart at once"),
            entry("a bug ends the job", "runs of different lengths without steps count as getting further"),
            entry("cost of slow node", SLOW_NODE),
            entry("less time lost than without Fusebox", SLOW_NODE),
            entry("less time lost than with a checker", SLOW_NODE));

    @Test
    void shortLifeKeepsAllBoundsButTheMarkedOnes() {
        Optional<String> chosen = Optional.ofNullable(System.getProperty("fusebox.world.life"));
        judge(chosen.orElse("days=6"), chosen.isPresent() ? Map.of() : SHORT_MARKS);
    }

    @Test
    @Tag("long")
    void drawnYearKeepsAllBoundsButTheMarkedOnes() {
        judge("steps=no", YEAR_MARKS);
    }

    private static void judge(String settings, Map<String, String> marks) {
        Lives lives = Lives.play(Settings.parse(settings), (rival, timeline) -> write(rival.title + ".txt", timeline));
        write("progress.svg", LifePicture.of(lives));
        System.out.println(LifeTable.of(lives) + "\nThe picture and the timelines are in lab/world/" + FOLDER + ".");

        assertThat(lives.of(Rival.FUSEBOX).violations).isEmpty();
        new ExpectedFailures<>(marks).judge(Bounds.of(lives), Bound::name, Bound::kept);
    }

    private static void write(String name, String text) {
        try {
            Files.writeString(Files.createDirectories(FOLDER).resolve(name), text);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
