package dev.fusebox.agent.local;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.http.Request;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Replays the headers that HTTP clients send with their default options, together with the client header. */
class RecordedHeadersTest {
    private static Optional<String> refusal(String method, String recorded) {
        Map<String, String> headers = Arrays.stream(recorded.split(" \\| "))
                .map(header -> header.split(": ", 2))
                .collect(toMap(header -> header[0], header -> header[1]));
        headers.put("fusebox-client", "test");
        List<String> path = List.of("v1", method.equals("GET") ? "lifeline" : "leave");
        return RequestOriginCheck.refusal(new Request(method, path, Map.of(), headers, ""));
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/headers/programs.tsv", delimiter = '\t', quoteCharacter = '`')
    void requestOfAnHttpLibraryIsAccepted(String client, String method, String headers) {
        assertThat(refusal(method, headers)).as(client).isEmpty();
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvFileSource(resources = "/headers/browsers.tsv", delimiter = '\t', quoteCharacter = '`')
    void requestOfABrowserIsRefused(String client, String method, String headers) {
        assertThat(refusal(method, headers)).as(client).isPresent();
    }
}
