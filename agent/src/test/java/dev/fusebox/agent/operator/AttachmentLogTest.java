package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.wire.CallFailure;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class AttachmentLogTest {
    private final List<String> lines = new ArrayList<>();
    private final AttachmentLog log = new AttachmentLog(recordingLogger());

    private Logger recordingLogger() {
        Logger logger = Logger.getAnonymousLogger();
        logger.setFilter(line -> !lines.add(line.getMessage()));
        return logger;
    }

    private void fail(Exception cause) {
        Status status = Status.UNAVAILABLE.withDescription("io exception").withCause(new RuntimeException(cause));
        log.failed("operator:7443", CallFailure.of(status));
    }

    @Test
    void eachUnderlyingErrorIsLoggedOncePerOutageWithTheAddress() {
        fail(new UnknownHostException("no such host"));
        fail(new ConnectException("timed out after 1000 ms"));
        fail(new ConnectException("timed out after 1001 ms"));

        assertThat(lines).hasSize(2).allMatch(line -> line.contains("operator:7443") && line.contains("NetworkPolicy"));
        assertThat(lines.get(0)).startsWith("cannot reach the operator").contains("io exception: no such host");
        assertThat(log.problem()).contains("operator:7443", "io exception: timed out after 1000 ms");
    }

    @Test
    void acceptanceEndsTheProblemAndTheNextOutageIsLoggedAgain() {
        fail(new ConnectException("refused"));
        log.accepted();
        log.accepted();
        assertThat(log.problem()).isEmpty();
        fail(new ConnectException("refused"));

        assertThat(lines).containsExactly(lines.get(0), "attached to the operator", lines.get(0));
    }

    @Test
    void errorThatTheOperatorSentIsNotBlamedOnTheNetwork() {
        log.failed("operator:7443", CallFailure.of(Status.PERMISSION_DENIED.withDescription("another\u001bpod\nmore")));

        assertThat(log.problem()).endsWith("(PERMISSION_DENIED another pod)");
    }
}
