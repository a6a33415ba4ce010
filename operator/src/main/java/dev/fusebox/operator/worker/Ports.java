package dev.fusebox.operator.worker;

import java.time.Duration;
import java.util.Set;

/** Finds out whether the kernel of a pod answers. */
public interface Ports {
    /** How long an answer may take. It is shorter than a peer probe, which runs at the same time. */
    Duration WAIT = Duration.ofMillis(400);

    /** A TCP port at an IP address. */
    record Target(String address, int port) {}

    /** Tries all targets at once, sends them no data, and returns those that accept or refuse within {@link #WAIT}. */
    Set<Target> answering(Set<Target> targets);
}
