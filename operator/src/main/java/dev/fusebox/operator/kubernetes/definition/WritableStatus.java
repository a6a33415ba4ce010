package dev.fusebox.operator.kubernetes.definition;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a leader go on storing epochs after its CustomResourceDefinition has been rolled back. The API server then
 * refuses every status with a field that the definition lacks. After such a refusal, this class reads the served
 * schema, and leaves those fields out until the schema has them again. Times are monotonic nanoseconds. Thread-safe.
 */
public final class WritableStatus {
    private static final Logger LOG = LoggerFactory.getLogger(WritableStatus.class);
    private static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Server-side apply has no reason or code of its own for this refusal. */
    private static final String UNDECLARED = "field not declared in schema";

    private final Lock reading = new ReentrantLock();
    private volatile boolean refused;
    private volatile List<String> undeclared = List.of();
    private long readNanos;

    /** Returns the status without the fields that the definition lacks. Sends no request until a write is refused. */
    public FailureGroupStatus of(FailureGroupStatus status, KubernetesClient client, long nowNanos) {
        if (refused || leavesFieldsOut()) {
            refresh(client, nowNanos);
        }
        return StatusFields.without(status, undeclared);
    }

    /** Returns whether the definition lacked a field when it was last read. */
    public boolean leavesFieldsOut() {
        return !undeclared.isEmpty();
    }

    /** Notes a failed write. If it had an undeclared field, the next attempt reads the schema first. */
    public void writeFailed(Exception fault) {
        if (Stream.<Throwable>iterate(fault, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> String.valueOf(cause.getMessage()).contains(UNDECLARED))) {
            refused = true;
        }
    }

    /** The groups that burn together share one request. When it fails, the last answer stays in force. */
    private void refresh(KubernetesClient client, long nowNanos) {
        reading.lock();
        try {
            if (refused || nowNanos - readNanos >= VALID_NANOS) {
                readNanos = nowNanos;
                learn(DefinitionCheck.missing(client));
            }
        } catch (KubernetesClientException | JsonProcessingException fault) {
            LOG.warn(
                    "{} cannot be read, so the operator cannot tell which fields of a status the API server refuses; it tries again: {}",
                    ServedSchema.PATH,
                    ErrorText.line(fault));
        } finally {
            refused = false;
            reading.unlock();
        }
    }

    private void learn(List<String> missing) {
        List<String> fields = missing.stream().filter(ServedSchema::isField).toList();
        if (!fields.isEmpty() && !fields.equals(undeclared)) {
            LOG.warn(
                    "the CustomResourceDefinition failuregroups.fusebox.dev lacks {}, so the operator leaves that out of each status; finish the rollback, or apply the definition of this release",
                    String.join(", ", fields));
        }
        undeclared = fields;
    }
}
