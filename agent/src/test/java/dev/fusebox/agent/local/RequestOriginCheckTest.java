package dev.fusebox.agent.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.http.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestOriginCheckTest {
    private static final Map<String, String> NONE = Map.of();

    private static boolean refuses(String method, String path, Map<String, String> headers) {
        Request request = new Request(method, List.of(path.split("/")), Map.of(), headers, "");
        return RequestOriginCheck.refusal(request).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"origin", "referer", "sec-fetch-site", "sec-fetch-dest", "sec-websocket-key", "sec-ch-ua"})
    void requestWithABrowserHeaderIsAlwaysRefused(String header) {
        assertThat(refuses("GET", "v1/groups", Map.of(header, "x"))).isTrue();
        assertThat(refuses("GET", "v1/groups", Map.of(header, "x", "fusebox-client", "x")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:7117", "127.0.0.1", "127.1.2.3:80", "localhost:7117", "LOCALHOST", "[::1]:7117"})
    void requestWithALoopbackHostHeaderIsAccepted(String host) {
        assertThat(refuses("GET", "v1/groups", Map.of("host", host))).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example:7117",
                "127.0.0.1.evil.example",
                "localhost.evil.example",
                "0.0.0.0:7117",
                "10.0.0.1:7117",
                "127.0.0.1,evil.example",
                "127.0.0.1:x",
                "",
            })
    void requestWithANonLoopbackHostHeaderIsRefused(String host) {
        assertThat(refuses("GET", "v1/groups", Map.of("host", host))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "GET,  v1/lifeline, true",
        "POST, v1/leave, true",
        "POST, v1/terminating, true",
        "POST, v1/progress, true",
        "POST, v1/normal-exit, true",
        "POST, v1/restarting, true",
        "POST, v1/restarted, true",
        "POST, v1/diagnosis, true",
        "POST, v1/groups/g/failure, true",
        "GET,  v1/normal-exit, false",
        "GET,  v1/groups/g/first-error, false",
        "POST, v1/groups/g/signal, true",
        "GET,  v1/groups, false",
        "GET,  v1/groups/g, false",
        "GET,  v1/groups/g/await, false",
        "GET,  v1/events, false",
    })
    void clientHeaderIsNeededOnlyForRoutesWithSideEffects(String method, String path, boolean effects) {
        assertThat(refuses(method, path, NONE)).isEqualTo(effects);
        assertThat(refuses(method, path, Map.of("fusebox-client", ""))).isFalse();
    }
}
