package dev.fusebox.operator.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaintLimitTest {
    private static final Grants UNATTENDED = new Grants(Set.of(), Set.of("ml"), false, false);
    private static final String TAINT = "ml/train/id.taint";

    private static NodeFact node(String mark, boolean excluded) {
        return new NodeFact(
                "n",
                "n",
                "",
                ConditionStatus.TRUE,
                false,
                excluded,
                false,
                false,
                true,
                mark,
                NodeStanding.NONE,
                Set.of(),
                NodeFact.Closure.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "false, ml, other, true",
        "false, other, ml, true",
        "true, ml, other, true",
        "true, ml, ml, false",
        "true, other, other, false"
    })
    void taintIsLimitedUnlessNodeActionsGrantIt(boolean nodeActions, String unattended, String named, boolean limited) {
        Grants grants = new Grants(Set.of(named), Set.of(unattended), false, nodeActions);
        assertThat(TaintLimit.isReached(node(TAINT, false), grants, 3_600, Instant.EPOCH))
                .isEqualTo(limited);
        assertThat(TaintLimit.isReached(node(TAINT, false), grants, 3_599, Instant.EPOCH))
                .isFalse();
    }

    @Test
    void taintOfABadNodeEndsAtTheTimeOfItsMark() {
        BadNodeMark mark =
                new BadNodeMark("ml/train", new RemovalId(RemovalId.Kind.MOVE, 1, "0", 2), "Crashes", Instant.EPOCH);
        NodeFact bad = node(mark.stored().text(), false);
        assertThat(TaintLimit.isReached(bad, UNATTENDED, 7_199, Instant.ofEpochSecond(7_199)))
                .isFalse();
        assertThat(TaintLimit.isReached(bad, UNATTENDED, 0, Instant.ofEpochSecond(7_200)))
                .isTrue();
    }

    @Test
    void cordonAndNodeThatHasOptedOutHaveNoLimit() {
        assertThat(TaintLimit.isReached(node("ml/train/id", false), UNATTENDED, 3_600, Instant.EPOCH))
                .isFalse();
        assertThat(TaintLimit.isReached(node(TAINT, true), UNATTENDED, 3_600, Instant.EPOCH))
                .isFalse();
    }
}
