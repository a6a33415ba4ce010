package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.hang.RankSample;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The processes themselves have shown no sign of life for an hour. */
class BusyMarksTest {
    private final TestingEnvironment environment = new TestingEnvironment(input -> {});
    private final ApplicationHealth application = new ApplicationHealth(environment);

    private void mark(String id, long seconds) {
        application.markBusy(id, Nanos.ofMillis(1_000 * seconds));
    }

    private long lifelessSecondsAfter(long seconds) {
        environment.run(1_000 * seconds);
        application.ranksReported(nanos -> new RankSample(nanos, 0, 0, List.of(), OptionalLong.of(3_600_000), 0));
        return application.ranks().lifelessMillis().orElseThrow() / 1_000;
    }

    @Test
    void markIsASignOfLifeUntilItsTimeIsOver() {
        mark("never begun", 0);
        assertThat(lifelessSecondsAfter(0)).isEqualTo(3_600);
        mark("a", 60);
        assertThat(lifelessSecondsAfter(60)).isZero();
        assertThat(lifelessSecondsAfter(7)).isEqualTo(7);
    }

    @Test
    void outerMarkOutlastsAnInnerOneAndAFloodOfShortOnes() {
        mark("outer", 60);
        mark("inner", 600);
        mark("inner", 0);
        for (int i = 0; i < 2 * BusyMarks.MAX_MARKS; i++) {
            mark("short " + i, 1);
        }
        assertThat(lifelessSecondsAfter(30)).isZero();
        mark("outer", 0);
        assertThat(lifelessSecondsAfter(3)).isEqualTo(3);
    }

    @Test
    void marksEndWithABurnAndWithTheCommand() {
        mark("a", 60);
        BurnCause cause = BurnCause.of(BurnCause.Kind.SIGNAL, List.of(), new MemberId("m0"), "");
        application.onNotice(new Notice.FuseBurnt(new GroupEpoch("g", 1), cause, 0), 0);
        assertThat(lifelessSecondsAfter(3)).isEqualTo(3);
        mark("a", 60);
        application.restarted(new Caller("run", true));
        assertThat(application.ranks()).isEqualTo(RankSample.NONE);
        assertThat(lifelessSecondsAfter(4)).isEqualTo(4);
    }
}
