package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.EpochSteps.Step;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.GroupEpoch;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EpochStepsTest {
    private static final GroupEpoch FIRST = new GroupEpoch("g", 1);
    private static final GroupEpoch SECOND = new GroupEpoch("g", 2);

    private final EpochSteps steps = new EpochSteps();

    @Test
    void onlyStepsAfterTheEpochBecameIntactCount() {
        steps.record(1, 10);
        steps.onNotice(new Notice.FuseIntact(FIRST, 1));
        assertThat(steps.last(FIRST)).isEmpty();

        steps.record(2, 20);
        steps.record(3, 30);
        assertThat(steps.first()).isEqualTo(Map.of(FIRST, new Step(2, 20)));
        assertThat(steps.last(FIRST)).contains(new Step(3, 30));

        steps.onNotice(new Notice.RemovedFromGroup(FIRST, RemovalReason.GROUP_DELETED));
        assertThat(steps.first()).isEmpty();
    }

    @Test
    void repeatedNumberIsAStepOnlyAfterARestart() {
        steps.onNotice(new Notice.FuseIntact(FIRST, 1));
        steps.record(5, 10);
        steps.onNotice(new Notice.FuseIntact(SECOND, 1));
        steps.record(5, 20);
        assertThat(steps.first()).isEmpty();

        steps.restarted();
        steps.record(5, 30);
        assertThat(steps.first()).isEqualTo(Map.of(SECOND, new Step(5, 30)));
    }
}
