package dev.fusebox.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CommandTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void runPassesTheEnvironmentAndReturnsStandardOutput() {
        assertThat(shell("printf '%s' \"$SAID\"").run(TIMEOUT)).isEqualTo("hello");
    }

    @Test
    void failedCommandThrowsWithItsLastErrorLineOrItsExitCode() {
        assertThatThrownBy(() ->
                        shell("echo out; echo first >&2; echo last >&2; exit 3").run(TIMEOUT))
                .isInstanceOf(CommandFailure.class)
                .hasMessageEndingWith(": last");
        assertThatThrownBy(() -> shell("exit 3").run(TIMEOUT)).hasMessageEndingWith("ended with status 3");
    }

    @Test
    void largeOutputOnBothStreamsIsReadWithoutDeadlock() {
        Command.Result result =
                shell("head -c 300000 /dev/zero; head -c 300000 /dev/zero >&2").end(TIMEOUT);

        assertThat(result.output()).hasSize(300_000);
        assertThat(result.errors()).hasSize(300_000);
    }

    @Test
    void commandFailsWhenItExceedsItsDeadline() {
        assertThatThrownBy(() -> shell("exec tail -f /dev/null").run(Duration.ofMillis(50)))
                .hasMessageContaining("not done after");
    }

    @Test
    void missingProgramIsNamedInTheFailure() {
        assertThatThrownBy(() -> new Command(List.of("/no/such/program"), Map.of()).run(TIMEOUT))
                .hasMessageContaining("/no/such/program");
    }

    private static Command shell(String script) {
        return new Command(List.of("sh", "-c", script), Map.of("SAID", "hello"));
    }
}
