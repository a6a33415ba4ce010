package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.hub.HubEffect;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExitAnswersTest {
    private static List<Boolean> answers(Read<PodFact> read) {
        List<Boolean> planned = new ArrayList<>();
        new ExitAnswers(
                        (namespace, name) -> read,
                        Runnable::run,
                        push -> planned.add(push.message().getExitAnswer().getPlanned()))
                .answer(new HubEffect.AnswerExit(new TestingPod("a").fact(), 1));
        return planned;
    }

    @Test
    void exitIsNotPlannedWhenThePodStays() {
        assertThat(answers(new Read.Found<>(new TestingPod("a").fact()))).containsExactly(false);
    }

    @Test
    void exitIsPlannedWhenThePodIsBeingDeletedGoneOrReplaced() {
        assertThat(answers(new Read.Found<>(new TestingPod("a").ending(true).fact())))
                .containsExactly(true);
        assertThat(answers(new Read.Absent<>())).containsExactly(true);
        assertThat(answers(new Read.Found<>(new TestingPod("b").fact()))).containsExactly(true);
    }

    @Test
    void failedReadGivesNoAnswer() {
        assertThat(answers(new Read.Unknown<>("no answer"))).isEmpty();
    }
}
