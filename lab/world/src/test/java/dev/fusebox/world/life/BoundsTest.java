package dev.fusebox.world.life;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.life.Bounds.Bound;
import dev.fusebox.world.life.Fault.Kind;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A crash costs the ideal 75 s, and the operator is down from 1000 s to 2000 s. */
class BoundsTest {
    private static final String BESIDE_IDEAL = "cost of crash";
    private static final String BESIDE_TWIN = "a fault without the operator costs what it does without Fusebox";

    @Test
    void crashDuringAnOutageIsJudgedAgainstTheTwin() {
        assertThat(broken(1_500, 900, 700)).doesNotContain(BESIDE_IDEAL, BESIDE_TWIN);
        assertThat(broken(1_500, 900, 500)).contains(BESIDE_TWIN).doesNotContain(BESIDE_IDEAL);
    }

    @Test
    void crashAfterAnOutageIsJudgedAgainstTheIdeal() {
        assertThat(broken(2_500, 900, 500)).contains(BESIDE_IDEAL).doesNotContain(BESIDE_TWIN);
    }

    private static List<String> broken(int at, int ours, int twin) {
        Lives lives = new Lives(
                Settings.parse("days=1"),
                List.of(new Fault(Kind.OPERATOR_OUTAGE, 0, 1_000, 2_000, false)),
                Map.of(
                        Rival.FUSEBOX, crash(at, ours),
                        Rival.WITHOUT, crash(at, twin),
                        Rival.CHECKED, crash(at, twin),
                        Rival.IDEAL, crash(at, 75)));
        return Bounds.of(lives).stream()
                .filter(bound -> !bound.kept())
                .map(Bound::name)
                .toList();
    }

    private static Account crash(int at, int seconds) {
        Account account = new Account();
        account.losses.add(new Account.Loss(Kind.CRASH, at, seconds));
        return account;
    }
}
