package dev.fusebox.operator.health.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.Stalls.Source;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallsTest {
    private static Stalls found(Source... sources) {
        Stalls stalls = Stalls.NONE;
        for (Source source : sources) {
            stalls = stalls.with(source, () -> Optional.of(new Stall(Stall.Kind.RIGHTS_MISSING, source.name())));
        }
        return stalls;
    }

    @Test
    void earliestSourceWithAStallIsShownInWhateverOrderTheyAreAdded() {
        Stalls stalls =
                found(Source.LONG_WAIT, Source.RIGHTS, Source.SIZE_LIMIT).with(Source.BUDGET, Optional::empty);
        assertThat(stalls.first()).map(Stall::message).contains("RIGHTS");
    }
}
