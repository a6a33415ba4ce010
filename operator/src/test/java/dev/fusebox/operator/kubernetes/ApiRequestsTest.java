package dev.fusebox.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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
}
