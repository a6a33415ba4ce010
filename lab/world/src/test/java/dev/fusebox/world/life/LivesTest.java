package dev.fusebox.world.life;

import static dev.fusebox.world.KnownFault.BROKEN_SPARE;
import static dev.fusebox.world.KnownFault.EVICTS_WITHOUT_A_SPARE;
import static dev.fusebox.world.KnownFault.GPU_FAULTS_READ_ALIKE;
import static dev.fusebox.world.KnownFault.HANG_HAS_NO_SUSPECT;
import static dev.fusebox.world.KnownFault.JOB_BACKOFF;
import static dev.fusebox.world.KnownFault.LINK_HAS_NO_SUSPECT;
import static dev.fusebox.world.KnownFault.NODE_STARTS_NO_POD;
import static dev.fusebox.world.KnownFault.NO_PAUSE_IN_AN_OUTAGE;
import static dev.fusebox.world.KnownFault.SLOW_NODE;
import static dev.fusebox.world.KnownFault.THREE_RESTARTS;
import static java.util.Map.entry;

import dev.fusebox.world.ExpectedFailures;
import dev.fusebox.world.KnownFault;
import dev.fusebox.world.life.Bounds.Bound;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each drawn life keeps all {@link Bounds} but the marked ones. {@code lab/world/run life} takes the same settings. */
class LivesTest {
    private static final String BESIDE_CHECKER = "less time lost than with a checker";
    private static final String BESIDE_NOTHING = "less time lost than without Fusebox";

    @Test
    void tenDaysWithFiveKindsOfFault() {
        judge(
                "seed=40 days=10",
                Map.of("no call after storage outage", NO_PAUSE_IN_AN_OUTAGE, BESIDE_CHECKER, NO_PAUSE_IN_AN_OUTAGE));
    }

    @Test
    @Tag("long")
    void tenDaysWithFourKilledContainers() {
        judge("seed=29 days=10", Map.of("no call after out of memory", THREE_RESTARTS, BESIDE_CHECKER, THREE_RESTARTS));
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
                Map.ofEntries(
                        entry("no call after GPU lost", NODE_STARTS_NO_POD),
                        entry(BESIDE_CHECKER, NODE_STARTS_NO_POD),
                        entry(BESIDE_NOTHING, NODE_STARTS_NO_POD),
                        entry("a bug ends the job", EVICTS_WITHOUT_A_SPARE)));
    }

    @Test
    @Tag("long")
    void twoServersWithManyDrains() {
        judge("seed=15320 servers=2 spares=2 days=900", Map.of("last drain costs what the first did", JOB_BACKOFF));
    }

    @Test
    @Tag("long")
    void yearOfAProgramWithoutSteps() {
        judge(
                "steps=no",
                Map.ofEntries(
                        entry("no call after dead link", LINK_HAS_NO_SUSPECT),
                        entry("no call after GPU raises", GPU_FAULTS_READ_ALIKE),
                        entry("no call after lost node", BROKEN_SPARE),
                        entry("cost of GPU hangs", HANG_HAS_NO_SUSPECT),
                        entry("no call after out of memory", THREE_RESTARTS),
                        entry("no call after storage outage", NO_PAUSE_IN_AN_OUTAGE),
                        entry("cost of slow node", SLOW_NODE),
                        entry(BESIDE_NOTHING, SLOW_NODE),
                        entry(BESIDE_CHECKER, SLOW_NODE)));
    }

    private static void judge(String words, Map<String, KnownFault> marks) {
        Settings settings = Settings.parse(words);
        Lives lives = LifeCommand.play(settings, DrawnTrace.all(settings), Path.of("target/life"));
        new ExpectedFailures<>(marks).judge(Bounds.of(lives), Bound::name, Bound::kept);
    }
}
