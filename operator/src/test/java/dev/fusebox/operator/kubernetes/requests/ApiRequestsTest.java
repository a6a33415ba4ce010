package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiRequestsTest {
    private static Answer tooManyRequests(String body) {
        return new ApiRequests.Reply(429, ApiServerModel.parse(body)).answer();
    }

    @Test
    void http429CountsAsADisruptionBudgetRefusalOnlyIfItNamesThatCause() {
        assertThat(tooManyRequests("{\"details\": {\"causes\": [{\"reason\": \"DisruptionBudget\"}]}}"))
                .isEqualTo(Answer.REFUSED);
        assertThat(tooManyRequests("{\"details\": {\"retryAfterSeconds\": 1}}")).isEqualTo(Answer.THROTTLED);
        assertThat(tooManyRequests("")).isEqualTo(Answer.THROTTLED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            500 | REFUSED      | This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.
            500 | UNCERTAIN    | etcdserver: request timed out
            500 | NOT_ADMITTED | Internal error occurred: failed calling webhook "a.example": context deadline exceeded
            400 | NOT_ADMITTED | admission webhook "a.example" denied the request: not today
            403 | NOT_ADMITTED | admission webhook "a.example" denied the request: not today
            429 | THROTTLED    | admission webhook "a.example" denied the request: ask again
            422 | NOT_ADMITTED | nodes "n" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b' denied request: no
            403 | FORBIDDEN    | nodes "n" is forbidden: User "u" cannot patch resource "nodes"
            """)
    void messageOfARefusalTellsBudgetsAdmissionAndRightsApart(int code, Answer answer, String message) {
        assertThat(new ApiRequests.Reply(
                                code, JsonNodeFactory.instance.objectNode().put("message", message))
                        .answer())
                .isEqualTo(answer);
    }
}
