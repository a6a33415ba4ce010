package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressSenderTest {
    private static final TestingAgent.Script DONE = TestingAgent.text("HTTP/1.1 204 No Content\r\n\r\n");

    /** Reports a step, and exits at once. The arguments are the endpoint, and the flush timeout in seconds. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            ProgressSender.to(URI.create(arguments[0]))
                    .setFlushTimeout(Duration.ofSeconds(Long.parseLong(arguments[1])));
            new Agent(arguments[0], Duration.ofSeconds(30)).progress(7);
            System.exit(0);
        }
    }

    private static String report(long step) {
        return "POST /v1/progress {\"step\":" + step + "}";
    }

    @Test
    void loopGoesOnWhileTheAgentIsSilentWhichThenGetsOnlyTheLatestStep() throws Exception {
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        TestingAgent.Script late = out -> {
            release.join();
            DONE.answer(out);
        };
        try (TestingAgent agent = new TestingAgent(late, DONE, DONE)) {
            agent.client().progress(0);
            assertThat(agent.nextRequest()).isEqualTo(report(0));
            for (int step = 1; step < 1_000; step++) {
                agent.client().progress(step);
            }
            agent.client().progress();
            release.complete(true);

            assertThat(agent.nextRequest()).isEqualTo(report(999));
            agent.client().progress();
            assertThat(agent.nextRequest()).isEqualTo("POST /v1/progress");
        }
    }

    @Test
    void stepThatWasNotConfirmedIsSentAgainWithoutAnotherCall() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.text(""), TestingAgent.json(503, "{}"), DONE)) {
            agent.client().progress(7);

            for (int tries = 0; tries < 3; tries++) {
                assertThat(agent.nextRequest()).isEqualTo(report(7));
            }
        }
    }

    @Test
    void programSendsItsLastStepBeforeItExits() throws Exception {
        try (TestingAgent agent = new TestingAgent(DONE)) {
            assertThat(exitCodeOfProgram(agent, "30")).isZero();
            assertThat(agent.nextRequest()).isEqualTo(report(7));
        }
    }

    @Test
    void programExitsAlthoughTheAgentNeverAnswers() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.held(TestingAgent.text("")))) {
            assertThat(exitCodeOfProgram(agent, "1")).isZero();
        }
    }

    private static int exitCodeOfProgram(TestingAgent agent, String flushSeconds) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = System.getProperty("java.class.path");
        String main = Program.class.getName();
        Process program = new ProcessBuilder(java, "-cp", classPath, main, agent.endpoint(), flushSeconds)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(program.waitFor(60, TimeUnit.SECONDS)).isTrue();
            return program.exitValue();
        } finally {
            program.destroyForcibly();
        }
    }
}
