package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fusebox.core.roster.MemberId;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentOptionsParserTest {
    private static final Map<String, String> POD = Map.of("FUSEBOX_POD_UID", "uid-1", "FUSEBOX_POD_IP", "198.18.0.7");

    @TempDir
    private Path folder;

    private static AgentOptions options(String line) throws UsageException {
        return new AgentOptionsParser(new CommandLineArguments(line.split(" "))).options(POD);
    }

    @Test
    void agentTakesItsPeerPortFromTheRosterFile() throws IOException, UsageException {
        Path roster = Files.writeString(
                folder.resolve("roster.json"),
                "{\"group\": \"g\", \"epoch\": 1, \"members\": [{\"id\": \"a\", \"address\": \"127.0.0.1:17946\","
                        + " \"node\": \"n\"}]}");

        AgentOptions options = options("--roster=" + roster + " --self a --insecure --events --local-port 0");

        assertThat(options.self()).isEqualTo(new MemberId("a"));
        assertThat(options.peerPort()).isEqualTo(17_946);
        assertThat(options.localPort()).isZero();
        assertThat(options.healthPort()).isEqualTo(7_118);
        assertThat(options.stateFolder()).isEqualTo(Optional.empty());
        assertThat(options.events()).isTrue();
        assertThat(options.restartInPlace()).isFalse();
        assertThat(options.localPrestop()).isFalse();
    }

    @Test
    void agentInKubernetesTakesItsMemberIdFromTheEnvironment() throws UsageException {
        AgentOptions options = options(
                "--operator fusebox:7443 --insecure --restart-in-place --state-dir %1$s/s --files-dir %1$s/f --local-prestop"
                        .formatted(folder));

        assertThat(options.self()).isEqualTo(new MemberId("uid-1"));
        assertThat(options.peerPort()).isEqualTo(7_946);
        assertThat(options.stateFolder()).contains(folder.resolve("s"));
        assertThat(options.filesFolder()).contains(folder.resolve("f"));
        assertThat(options.restartInPlace()).isTrue();
        assertThat(options.events()).isFalse();
        assertThat(options.localPrestop()).isTrue();
    }

    @Test
    void agentIgnoresTheOptionThatOnceDemandedTheClientHeader() throws UsageException {
        String line = "--operator h:1 --insecure --state-dir %1$s/s --files-dir %1$s/f".formatted(folder);

        assertThat(options(line + " --require-client-header")).isEqualTo(options(line));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--insecure                              | either --operator HOST:PORT or --roster FILE is needed",
                "--operator h:1 --roster f --insecure    | either --operator HOST:PORT or --roster FILE is needed",
                "--roster f --self a                     | --roster needs either --tls DIR or, for plain text",
                "--roster f --self a --insecure --tls d  | --roster needs either --tls DIR or, for plain text",
                "--operator h:1 --tls d                  | --tls needs --roster",
                "--operator h --insecure                 | --operator must be HOST:PORT, not \"h\"",
                "--operator h:1 --insecure --self a      | --self needs --roster",
                "--roster f --insecure                   | --roster needs --self ID",
                "--operator h:1 --insecure --peer-port x | --peer-port must be 0 to 65535, not x",
                "--operator h:1 --insecure --peer-port 65536 | --peer-port must be 0 to 65535, not 65536",
                "--operator h:1 --insecure --insecure    | --insecure should be given only once (see --help)",
                "--operator h:1 --insecure more          | Unmatched argument: more (see --help)",
                "--oper h:1                              | Unrecognized option: --oper (see --help)",
                "--self                                  | Missing argument for option: self (see --help)",
            })
    void invalidAgentArgumentsAreRefusedWithAOneLineReason(String line, String reason) {
        assertThatThrownBy(() -> options(line))
                .isInstanceOf(UsageException.class)
                .hasMessageStartingWith(reason)
                .message()
                .hasLineCount(1);
    }

    @Test
    void agentPrintsHelpAndVersionWithoutOtherArguments() throws IOException, UsageException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);

        assertThat(new CommandLineArguments("--version").printHelpOrVersion(print))
                .isTrue();
        assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("fusebox-agent ");
        assertThat(new CommandLineArguments("-h").printHelpOrVersion(print)).isTrue();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("--roster <FILE>", "Outside Kubernetes:");
        assertThat(new CommandLineArguments("--insecure").printHelpOrVersion(print))
                .isFalse();
    }
}
