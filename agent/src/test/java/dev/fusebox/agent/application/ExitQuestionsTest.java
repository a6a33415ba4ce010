package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the end of a lifeline counts as while an operator offers answers. */
class ExitQuestionsTest {
    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final List<String> reported = agent.reported;
    private final ApplicationHealth health = new ApplicationHealth(agent);

    @BeforeEach
    void attach() {
        agent.operatorAnswers = true;
    }

    private Runnable open() {
        Runnable close = health.lifelineOpened(new Caller("", false));
        reported.clear();
        return close;
    }

    private void exit() {
        open().run();
    }

    private void answer(boolean planned) {
        health.onExitAnswer(agent.questions.getLast(), planned);
    }

    @Test
    void crashIsReported100MsAfterTheExitWhenTheAnswerIsPrompt() {
        exit();
        agent.run(20);
        answer(false);
        agent.run(79);
        assertThat(reported).isEmpty();
        agent.run(1);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void exitIsALeaveWithoutAHookWhenALateAnswerSaysPlanned() {
        exit();
        agent.run(899);
        answer(true);
        agent.run(2_000);
        assertThat(reported).containsExactly("leave");
    }

    @Test
    void crashIsReportedWithALateAnswer() {
        exit();
        agent.run(300);
        answer(false);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void crashIsReportedAfter900MsWithoutAnAnswer() {
        exit();
        agent.run(899);
        assertThat(health.isExitPending()).isTrue();
        agent.run(1);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void overloadedNodeWaitsLongerForTheAnswerAndReportsNothingMeanwhile() {
        agent.slowdown = 5;
        exit();
        agent.run(4_499);
        answer(true);
        agent.run(2_000);
        assertThat(reported).containsExactly("leave");
    }

    @Test
    void crashOnAnOverloadedNodeIsReportedWithTheAnswer() {
        agent.slowdown = 5;
        exit();
        agent.run(120);
        answer(false);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void crashIsReportedAfterTenSecondsWithoutAnAnswerHoweverHighTheLoadIs() {
        agent.slowdown = 500;
        exit();
        agent.run(9_999);
        assertThat(reported).isEmpty();
        agent.run(1);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void lateHookExcusesAnExitInAPodThatRestartsItsContainers() {
        agent.hookProvesPlan = true;
        exit();
        agent.run(899);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("leave");
    }

    @Test
    void hookOfACrashedJobPodCausesNoLeaveWhileTheAnswerIsMissing() {
        exit();
        agent.run(300);
        health.terminationBegins();
        health.onNetworkPrestop();
        health.terminated();
        agent.run(2_000);
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void hookOfACrashedJobPodCausesNoLeaveJustAfterALateAnswer() {

        exit();
        agent.run(300);
        answer(false);
        health.terminationBegins();
        assertThat(reported).containsExactly("ended");
    }

    @Test
    void answerAfterTheHookExcusesTheExitOfADeletedJobPod() {
        exit();
        agent.run(300);
        health.terminationBegins();
        answer(true);
        agent.run(2_000);
        assertThat(reported).containsExactly("leave");
    }

    @Test
    void answerAboutAnEarlierExitDoesNotEndTheWait() {
        exit();
        exit();
        agent.run(300);
        health.onExitAnswer(agent.questions.getFirst(), false);
        assertThat(health.isExitPending()).isTrue();
    }

    @Test
    void lifelinesThatCloseTogetherCauseOneQuestion() {
        List.of(open(), open(), open()).forEach(Runnable::run);
        assertThat(agent.questions).hasSize(1);
    }

    @Test
    void answerDoesNotTakeBackAFailureThatIsFinal() {
        exit();
        agent.run(900);

        answer(true);
        assertThat(reported).doesNotContain("leave");
    }

    @Test
    void hookGets900MsWithoutAnOperatorInAPodThatRestartsItsContainers() {
        agent.operatorAnswers = false;
        agent.execHook = true;
        agent.hookProvesPlan = true;
        exit();
        agent.run(899);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("leave");
    }
}
