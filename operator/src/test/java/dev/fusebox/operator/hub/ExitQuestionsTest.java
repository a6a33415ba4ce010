package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.ExitAnswerOffer;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ExitQuestionsTest {
    private static final long SECOND_NANOS = 1_000_000_000L;

    private final PodFact pod = new TestingPod("a")
            .containers(new PodFact.Containers(false, OptionalInt.empty(), 0, "", true))
            .fact();
    private final ClusterFacts facts = new ClusterFacts();
    private final List<HubEffect> effects = new ArrayList<>();
    private final ExitQuestions exits = new ExitQuestions(facts, effects::add);

    @Test
    void offerWaitsForThePodAndSaysOnceThatItMayFinish() {
        exits.attached("a");
        assertThat(effects).isEmpty();
        exits.podChanged(pod);
        exits.podChanged(pod);
        OperatorMessage offer = OperatorMessage.newBuilder()
                .setExitAnswerOffer(ExitAnswerOffer.newBuilder().setPodMayFinish(true))
                .build();
        assertThat(effects).containsExactly(new HubEffect.Send(new AgentPush("a", offer)));
    }

    @Test
    void agentCausesAtMostOneReadPerSecondAndNoneWithoutAPod() {
        facts.pod(pod);
        exits.asked("stranger", 1, 0);
        exits.asked("a", 1, 0);
        exits.asked("a", 2, SECOND_NANOS - 1);
        exits.asked("a", 3, SECOND_NANOS);
        assertThat(effects)
                .map(effect -> ((HubEffect.AnswerExit) effect).number())
                .containsExactly(1L, 3L);
    }
}
