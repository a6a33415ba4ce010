package dev.fusebox.harness.observe;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.fusebox.harness.command.CommandFailure;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Watches one FailureGroup and records each status with its time of arrival. After an outage of the API server, the
 * watch gets the newest status but misses those in between. Thread-safe.
 */
public final class GroupWatch implements AutoCloseable {
    public static final ResourceDefinitionContext FAILURE_GROUPS = new ResourceDefinitionContext.Builder()
            .withGroup("fusebox.dev")
            .withVersion("v1alpha1")
            .withKind("FailureGroup")
            .withPlural("failuregroups")
            .withNamespaced(true)
            .build();

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String name;
    private final List<GroupState> states = new ArrayList<>();
    private final SharedIndexInformer<GenericKubernetesResource> informer;

    /** Starts to watch. */
    public GroupWatch(KubernetesClient client, String namespace, String name) {
        this.name = namespace + "/" + name;
        this.informer = Informers.start(
                client.genericKubernetesResources(FAILURE_GROUPS)
                        .inNamespace(namespace)
                        .withName(name),
                new Informers.Handler<>(this::arrive, gone -> {}));
    }

    /** {@code namespace/name}. */
    public String name() {
        return name;
    }

    /** Returns all recorded states, oldest first. */
    public synchronized List<GroupState> states() {

        return List.copyOf(states);
    }

    public Optional<GroupState> newest() {
        List<GroupState> all = states();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.getLast());
    }

    /** Returns the first matching state, past or future; empty after the timeout. */
    public synchronized Optional<GroupState> first(Predicate<GroupState> wanted, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();

        int seen = 0;
        while (true) {
            for (; seen < states.size(); seen++) {
                if (wanted.test(states.get(seen))) {
                    return Optional.of(states.get(seen));
                }
            }
            if (!waitUntil(deadlineNanos)) {
                return Optional.empty();
            }
        }
    }

    /**
     * Waits until the newest state matches.
     *
     * @throws CommandFailure with the expected and the newest state, after the timeout
     */
    public synchronized GroupState await(String what, Predicate<GroupState> wanted, Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();

        while (states.isEmpty() || !wanted.test(states.getLast())) {
            if (!waitUntil(deadlineNanos)) {
                throw new CommandFailure("FailureGroup " + name + ": not " + what + " after " + timeout.toSeconds()
                        + " s; newest: " + (states.isEmpty() ? "nothing" : states.getLast()));
            }
        }
        return states.getLast();
    }

    @Override
    public void close() {
        informer.close();
    }

    private synchronized boolean waitUntil(long deadlineNanos) {
        long leftNanos = deadlineNanos - System.nanoTime();
        if (leftNanos <= 0) {
            return false;
        }
        try {
            TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
            return true;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while waiting for FailureGroup " + name, interrupted);
        }
    }

    private void arrive(GenericKubernetesResource group) {
        GroupState state = GroupState.of(JSON.valueToTree(group), System.nanoTime());

        synchronized (this) {
            states.add(state);
            notifyAll();
        }
    }
}
