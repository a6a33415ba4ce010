package dev.fusebox.operator.kubernetes.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
    @Test
    void errorTextOfAnApiFailureIsTheServersCodeAndMessage() {
        Status status = new StatusBuilder()
                .withCode(409)
                .withMessage("the object has been modified")
                .build();
        assertThat(ErrorText.line(new KubernetesClientException("Failure executing: PATCH at: ...", 409, status)))
                .isEqualTo("409 the object has been modified");
    }

    @Test
    void errorTextOfANestedExceptionIsItsInnermostCause() {
        Throwable refused = new ConnectException("Connection refused");
        assertThat(ErrorText.line(
                        new KubernetesClientException("An error has occurred.", new IOException("x", refused))))
                .isEqualTo("ConnectException: Connection refused");
    }

    @Test
    void errorTextOfAnExceptionWithoutAMessageNamesItsClass() {
        assertThat(ErrorText.line(new TimeoutException())).isEqualTo("TimeoutException");
        assertThat(ErrorText.line(new KubernetesClientException("get of n1 failed", new TimeoutException())))
                .isEqualTo("TimeoutException: get of n1 failed");
    }

    @Test
    void errorTextKeepsOnlyTheFirstNonEmptyLineOfAMessage() {
        assertThat(ErrorText.line(new IOException("\nno\nthis is why"))).isEqualTo("IOException: no");
    }
}
