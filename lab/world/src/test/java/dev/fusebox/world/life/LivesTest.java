package dev.fusebox.world.life;

import static dev.fusebox.world.KnownFault.FIRST_RESTART_STAYS_ON_NODE;
import static dev.fusebox.world.KnownFault.SLOW_NODE;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.KnownFault;
import dev.fusebox.world.life.Bounds.Bound;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each drawn life keeps all {@link Bounds} but the marked ones. {@code lab/world/run life} takes the same settings. */
class LivesTest {
    /** With hourly checkpoints, luck would decide the comparisons of a short life. A later setting replaces one of these. */
    private static final String SHORT = "pods=4 checkpoint=30 unsaved=30 steps=yes habits=none ";

    private static final String BESIDE_CHECKER = "less time lost than with a checker";
    private static final String BESIDE_NOTHING = "less time lost than without Fusebox";

    @Test
    void tenDaysWithFiveKindsOfFault() {
        judge("seed=40 days=10", Map.of());
    }

    @Test
    @Tag("long")
    void tenDaysWithFourKilledContainers() {
        judge("seed=29 days=10", Map.of());
    }

    @Test
    @Tag("long")
    void weekWithThreeHangs() {
        judge("seed=336 days=7", Map.of());
    }

    @Test
    @Tag("long")
    void smallPoolWithALostGpu() {
        judge(
                "seed=7298 servers=4 spares=1 days=10",
                Map.of(BESIDE_NOTHING, FIRST_RESTART_STAYS_ON_NODE, BESIDE_CHECKER, FIRST_RESTART_STAYS_ON_NODE));
    }

    @Test
    @Tag("long")
    void twoServersWithManyDrains() {
        judge("seed=15320 servers=2 pods=2 spares=2 days=900", Map.of());
    }

    @Test
    @Tag("long")
    void yearOfAProgramWithoutSteps() {
        judge("steps=no", Map.of("cost of slow node", SLOW_NODE, BESIDE_CHECKER, SLOW_NODE));
    }

    private static void judge(String words, Map<String, KnownFault> marks) {
        Settings settings = Settings.parse(SHORT + words);
        Lives lives = LifeCommand.play(settings, DrawnTrace.all(settings), Path.of("target/life"));
        new ExpectedFailures<>(marks).judge(Bounds.of(lives), Bound::name, Bound::kept);
    }
}
