package dev.fusebox.demo.network;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Named hosts that reach each other through one {@link Relay} for each caller and port. Thread-safe. */
public final class Network {
    private final Map<Route, Relay> relays = new HashMap<>();
    private final Set<String> hosts = new HashSet<>();
    private final Set<String> cutOff = new HashSet<>();

    private record Route(String from, String to, int port) {
        boolean touches(Set<String> some) {
            return some.contains(from) || some.contains(to);
        }
    }

    public synchronized void add(String host) {
        hosts.add(host);
    }

    /** Closes the host's relays, so that its ports refuse connections. */
    public synchronized void remove(String host) {
        hosts.remove(host);
        cutOff.remove(host);
        updateRelays();
    }

    /** Drops all traffic from and to the host. */
    public synchronized void cut(String host) {
        cutOff.add(host);
        updateRelays();
        // Data stops last: a host that is silent but still accepts connections would look frozen.
        relays.forEach((route, relay) -> {
            if (route.touches(cutOff)) {
                relay.holdData();
            }
        });
    }

    public synchronized void heal(String host) {
        cutOff.remove(host);
        updateRelays();
    }

    /** Returns the {@code IP:PORT} at which one host reaches a port of another. A removed host gets no relay. */
    public synchronized String address(String from, String to, int port) {
        if (!hosts.contains(from) || !hosts.contains(to)) {
            return Loopback.IP + ":" + port;
        }
        return Loopback.IP + ":"
                + relays.computeIfAbsent(new Route(from, to, port), this::open).port();
    }

    private Relay open(Route route) {
        try {
            Relay relay = new Relay(route.port());
            update(route, relay);
            return relay;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void updateRelays() {
        relays.forEach(this::update);
        relays.keySet().removeIf(this::lacksHost);
    }

    private void update(Route route, Relay relay) {
        try {
            if (lacksHost(route)) {
                relay.close();
            } else if (route.touches(cutOff)) {
                relay.ignoreCallers();
            } else {
                relay.heal();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private boolean lacksHost(Route route) {
        return !hosts.contains(route.from()) || !hosts.contains(route.to());
    }
}
