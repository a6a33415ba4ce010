package dev.fusebox.load.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Simulates the operators' Service: a connection goes to any ready replica. Readiness is polled, so a stopped replica
 * is noticed a second late. Addresses of single replicas pass unchanged. Thread-safe.
 */
public final class Service implements AutoCloseable {
    /** The operator address that agents are configured with. */
    public static final String ADDRESS = "fusebox-operator.fusebox-system.svc:7443";

    private static final int PERIOD_MILLISECONDS = 1_000;

    private final ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor(run -> {
        Thread thread = new Thread(run, "service");
        thread.setDaemon(true);
        return thread;
    });
    private final Supplier<List<OperatorReplica>> replicas;

    /** Holds a port without listening on it, which refuses connections like a Service without endpoints. */
    private final Socket closedPort = new Socket();

    private volatile List<String> endpoints = List.of();

    /** Starts polling the readiness of the replicas. */
    public Service(Supplier<List<OperatorReplica>> replicas) {
        this.replicas = replicas;
        try {
            closedPort.bind(new InetSocketAddress("127.0.0.1", 0));
        } catch (IOException none) {
            throw new UncheckedIOException("no port on loopback is free", none);
        }
        looks.scheduleWithFixedDelay(this::look, 0, PERIOD_MILLISECONDS, TimeUnit.MILLISECONDS);
    }

    /** Returns the address to which a connection to the given host:port is routed. */
    public String route(String target) {
        if (!target.equals(ADDRESS)) {
            return target;
        }
        List<String> now = endpoints;
        return now.isEmpty()
                ? "127.0.0.1:" + closedPort.getLocalPort()
                : now.get(ThreadLocalRandom.current().nextInt(now.size()));
    }

    private void look() {
        endpoints = replicas.get().stream()
                .filter(OperatorReplica::ready)
                .map(OperatorReplica::address)
                .toList();
    }

    @Override
    public void close() {
        looks.shutdownNow();
        try {
            closedPort.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
