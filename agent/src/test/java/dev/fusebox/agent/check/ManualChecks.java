package dev.fusebox.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.pod.ApplicationCheck.TcpPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the manual's TCP checks from its page, and runs them with the agent's client. */
final class ManualChecks implements AutoCloseable {
    private static final Path PAGE = Path.of("../docs/guides/application-checks.md");
    private static final Pattern HEX = Pattern.compile("\\\\x(..)");

    private final LoopThread loop = new LoopThread();
    private final ApplicationCheckClient client = new ApplicationCheckClient(loop.eventLoop(), Optional.empty());

    /** Returns the check for that server, on another port. */
    static TcpPort line(String server, int port) throws IOException {
        Matcher line = Pattern.compile("# " + server + "\ntcpSocket: \\{port: \\d+,(?: send: '(.*)',)? expect: '(.*)'}")
                .matcher(Files.readString(PAGE));
        assertThat(line.find()).as("the manual has a line for " + server).isTrue();
        return new TcpPort(
                port,
                line.group(1) == null ? "" : unescaped(line.group(1)),
                Stream.of(line.group(2).split("\\|", -1))
                        .map(ManualChecks::unescaped)
                        .toList());
    }

    private static String unescaped(String text) {
        return HEX.matcher(text)
                .replaceAll(hex -> "\\\\%03o".formatted(Integer.parseInt(hex.group(1), 16)))
                .translateEscapes();
    }

    CompletableFuture<Boolean> start(TcpPort check, int timeoutMillis) throws Exception {
        CompletableFuture<Boolean> healthy = new CompletableFuture<>();
        loop.run(() ->
                client.start(check, timeoutMillis, result -> healthy.complete(result == CheckAttempt.Result.PASSED)));
        return healthy;
    }

    @Override
    public void close() {
        loop.close();
    }
}
