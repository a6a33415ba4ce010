package dev.fusebox.operator.kubernetes.definition;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.kubernetes.EmbeddedCluster;
import dev.fusebox.operator.kubernetes.TestingApi;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real client reads the OpenAPI document of a definition that has been rolled back. */
class WritableStatusTest {
    private static final Exception REFUSAL = new IllegalStateException(
            "the patch failed", new KubernetesClientException(".status.runTime: field not declared in schema"));

    private final TestingApi api = new TestingApi();
    private final KubernetesClient client = api.client();
    private final WritableStatus writable = new WritableStatus();
    private final FailureGroupStatus status = status("""
            {"epoch": 3, "fuse": "Burnt", "runTime": {"seconds": 1},
             "incidents": [{"id": "2-1", "how": "Killed"}, {"id": "1-1", "how": "Hung"}]}""");

    WritableStatusTest() throws IOException {}

    @BeforeEach
    void rollBack() throws IOException {
        ObjectNode old = EmbeddedCluster.schema();
        ObjectNode fields = old.withObject("/properties/status/properties");
        fields.remove("runTime");
        fields.withObject("/incidents/items/properties").remove("how");
        fields.withArray("/fuse/enum").removeAll().add("Intact").add("Burnt");
        api.serveSchema(old);
    }

    @AfterEach
    void stop() {
        client.close();
        api.close();
    }

    @Test
    void statusIsWholeAndCostsNoRequestUntilAFieldIsRefused() {
        writable.writeFailed(new KubernetesClientException("the object has been modified"));

        assertThat(writtenAt(60)).isSameAs(status);
        assertThat(api.requests).isEmpty();
    }

    @Test
    void attemptAfterARefusalLacksOnlyTheUndeclaredFieldsAndLeavesTheOriginalAsItIs() {
        String original = Serialization.asJson(status);
        writable.writeFailed(REFUSAL);

        assertThat(writtenAt(0)).usingRecursiveComparison().isEqualTo(status("""
                {"epoch": 3, "fuse": "Burnt", "incidents": [{"id": "2-1"}, {"id": "1-1"}]}"""));
        assertThat(Serialization.asJson(status)).isEqualTo(original);
    }

    @Test
    void fieldsReturnWithinTenSecondsOnceTheDefinitionHasThemAgain() throws IOException {
        writable.writeFailed(REFUSAL);
        writtenAt(0);
        api.serveSchema(EmbeddedCluster.schema());

        assertThat(writtenAt(9).runTime).isNull();
        assertThat(writtenAt(10)).isSameAs(status);
        assertThat(writable.leavesFieldsOut()).isFalse();
        writtenAt(60);
        assertThat(api.requests).hasSize(2);
    }

    @Test
    void eachRefusalReadsTheSchemaAgainBecauseItIsPublishedLaterThanItIsEnforced() throws IOException {
        api.serveSchema(EmbeddedCluster.schema());
        writable.writeFailed(REFUSAL);
        assertThat(writtenAt(0)).isSameAs(status);

        rollBack();
        writable.writeFailed(REFUSAL);
        assertThat(writtenAt(1).runTime).isNull();
    }

    @Test
    void fieldsStayLeftOutWhileTheSchemaCannotBeRead() {
        writable.writeFailed(REFUSAL);
        writtenAt(0);
        api.forbidden.add("get " + ServedSchema.PATH);

        assertThat(writtenAt(10).runTime).isNull();
        assertThat(api.requests).hasSize(2);
    }

    private FailureGroupStatus writtenAt(long seconds) {
        return writable.of(status, client, TimeUnit.SECONDS.toNanos(seconds));
    }

    private static FailureGroupStatus status(String json) {
        return Serialization.unmarshal(json, FailureGroupStatus.class);
    }
}
