package dev.fusebox.harness.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditLogTest {
    private static final String EVICTION = event(
            "create",
            "pods",
            "eviction",
            201,
            "{'deleteOptions': {'preconditions': {'uid': 'u1'}}}",
            "{'kind': 'Status'}");

    @TempDir
    private Path folder;

    @Test
    void auditLogReturnsEachNewlyAppendedCompleteLineOnce() throws IOException {
        Path file = Files.writeString(folder.resolve("audit.log"), "what was before\n");
        AuditLog log = new AuditLog(file);
        assertThat(log.next()).isEmpty();

        int half = EVICTION.length() / 2;
        append(file, EVICTION + "\n" + EVICTION.substring(0, half));
        assertThat(log.next()).hasSize(1);
        assertThat(log.next()).isEmpty();

        append(file, EVICTION.substring(half) + "\n");
        assertThat(log.next()).hasSize(1);
    }

    @Test
    void auditEventsBecomeActionsThatNameTheirPodOrNode() throws IOException {
        assertThat(actions(
                        EVICTION,
                        event("delete", "pods", "", 200, "{'preconditions': {'uid': 'u2'}}", "{}"),
                        event(
                                "patch",
                                "nodes",
                                "",
                                200,
                                "{}",
                                "{'metadata': {'uid': 'n', 'annotations': "
                                        + "{'fusebox.dev/cordoned-by': 'a/b/c'}}, 'spec': {'unschedulable': true}}"),
                        event("patch", "nodes", "", 200, "{}", "{'metadata': {'uid': 'n'}, 'spec': {}}"),
                        event("create", "secrets", "", 201, "{}", "{}")))
                .containsExactly(
                        "evicted pod ns/x on node of u1",
                        "deleted pod ns/x on node of u2",
                        "cordoned or tainted node x",
                        "released node x",
                        "create secrets x");
    }

    @Test
    void refusedDryRunAndBookkeepingRequestsAreNoActions() throws IOException {
        assertThat(actions(
                        event("create", "pods", "eviction", 429, "{}", "{}"),
                        event("create", "pods", "eviction", 201, "{'deleteOptions': {'dryRun': ['All']}}", "{}"),
                        event("create", "selfsubjectaccessreviews", "", 201, "{}", "{}"),
                        event("update", "configmaps", "", 200, "{}", "{}"),
                        event(
                                "patch",
                                "nodes",
                                "",
                                200,
                                "{'metadata': {'annotations': {'fusebox.dev/record': '[]'}}}",
                                "{}"),
                        event("patch", "pods", "status", 200, "{}", "{}")))
                .isEmpty();
    }

    private List<String> actions(String... events) throws IOException {
        Path file = Files.writeString(folder.resolve("audit.log"), "");
        AuditLog log = new AuditLog(file);
        append(file, String.join("\n", events) + "\n");
        return log.next().stream()
                .map(request -> request.action(uid -> "node of " + uid))
                .flatMap(Optional::stream)
                .map(OperatorAction::text)
                .toList();
    }

    private static void append(Path file, String text) throws IOException {
        Files.writeString(file, text, StandardOpenOption.APPEND);
    }

    private static String event(
            String verb, String resource, String subresource, int code, String question, String answer) {
        return ("{'verb': '" + verb
                        + "', 'requestURI': '/api/v1', 'requestReceivedTimestamp': '2026-01-01T00:00:00.000001Z',"
                        + " 'objectRef': {'resource': '" + resource + "', 'subresource': '" + subresource
                        + "', 'namespace': 'ns', 'name': 'x'}, 'responseStatus': {'code': " + code
                        + "}, 'requestObject': " + question + ", 'responseObject': " + answer + "}")
                .replace('\'', '"');
    }
}
