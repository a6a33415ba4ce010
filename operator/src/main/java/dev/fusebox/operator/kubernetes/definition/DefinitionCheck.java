package dev.fusebox.operator.kubernetes.definition;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.fusebox.operator.kubernetes.requests.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds up a replica's start while the CustomResourceDefinition is older than its release. The replica stays unready,
 * so a rollout stops while the old leader still runs. An API server that does not show its schema holds up nothing.
 */
public final class DefinitionCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DefinitionCheck.class);
    private static final int MAX_REFUSALS = 10;

    private final KubernetesClient client;
    private final Duration interval;
    private int refusals;
    private volatile Optional<String> obstacle = Optional.empty();

    /** Creates a check that asks the API server once per {@code interval}. */
    public DefinitionCheck(KubernetesClient client, Duration interval) {
        this.client = client;
        this.interval = interval;
    }

    /** Waits until the operator may start. Logs each new obstacle. */
    public void await() throws InterruptedException {
        for (Optional<String> now = check(); now.isPresent(); now = check()) {
            if (!now.equals(obstacle)) {
                LOG.warn("{}", now.get());
            }
            obstacle = now;
            Thread.sleep(interval);
        }
        obstacle = Optional.empty();
    }

    /** Returns what {@link #await} waits for. Thread-safe. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /** Returns the fields and values of the status that the API server's definition lacks. */
    static List<String> missing(KubernetesClient client) throws JsonProcessingException {
        String document = Objects.requireNonNullElse(client.raw(ServedSchema.PATH), "{}");
        return ServedSchema.missing(Serialization.jsonMapper().readTree(document));
    }

    private Optional<String> check() {
        try {
            List<String> missing = missing(client);
            return missing.isEmpty()
                    ? Optional.empty()
                    : Optional.of("the CustomResourceDefinition failuregroups.fusebox.dev lacks "
                            + String.join(", ", missing)
                            + ", so this replica stays unready; apply the definition of this release");
        } catch (KubernetesClientException fault) {
            boolean refused = fault.getCode() > 0;
            return refused && ++refusals >= MAX_REFUSALS
                    ? skip(fault)
                    : Optional.of("the API server does not answer yet, trying again: " + ErrorText.line(fault));
        } catch (JsonProcessingException damaged) {
            return skip(damaged);
        }
    }

    private static Optional<String> skip(Exception fault) {
        LOG.warn(
                "{} cannot be read, so the operator starts without checking its CustomResourceDefinition: {}",
                ServedSchema.PATH,
                ErrorText.line(fault));
        return Optional.empty();
    }
}
