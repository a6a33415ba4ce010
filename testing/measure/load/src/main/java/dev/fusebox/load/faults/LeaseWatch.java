package dev.fusebox.load.faults;

import dev.fusebox.harness.observe.Informers;
import dev.fusebox.load.cluster.Operators;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Objects;

/** The operators' Lease as the API server has it. Thread-safe. */
final class LeaseWatch implements AutoCloseable {
    private final SharedIndexInformer<Lease> informer;
    private String holder = "";
    private long heldSinceNanos;
    private int terms;
    private long writes;

    LeaseWatch(KubernetesClient client) {
        informer = Informers.start(
                client.leases().inNamespace(Operators.NAMESPACE).withName("fusebox-operator"),
                new Informers.Handler<>(this::arrive, deleted -> {}));
    }

    private synchronized void arrive(Lease lease) {
        writes++;
        String now = Objects.requireNonNullElse(lease.getSpec().getHolderIdentity(), "");
        if (!now.isEmpty() && !now.equals(holder)) {
            holder = now;
            heldSinceNanos = System.nanoTime();
            terms++;
        }
    }

    /** Returns the name of the replica that held the Lease last. */
    synchronized String holder() {
        return holder;
    }

    /** Returns {@link System#nanoTime()} when the holder took the Lease from another replica, or created it. */
    synchronized long heldSinceNanos() {
        return heldSinceNanos;
    }

    /** Returns how often the Lease got a new holder. */
    synchronized int terms() {
        return terms;
    }

    synchronized long writes() {
        return writes;
    }

    @Override
    public void close() {
        informer.close();
    }
}
