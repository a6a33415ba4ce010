package dev.fusebox.operator.roster;

import dev.fusebox.proto.v1.ServerProbe;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A command that the label {@code fusebox.dev/run} has wrapped, from release 0.4.0 on.
 *
 * @param needsRanks whether its rank can come only from Fusebox
 * @param restarts false if the user has switched restarts off
 * @param probeSeconds how long after the container's start its own probes can have passed; empty if it is ready
 * @param readinessProbe that of its container
 * @param startsAlone whether it may step aside by itself, as long as no operator has heard its pod
 */
public record WrappedCommand(
        String container,
        boolean needsRanks,
        boolean restarts,
        OptionalLong probeSeconds,
        Optional<ServerProbe> readinessProbe,
        boolean startsAlone) {
    /** Creates the fact for a container without probes. */
    public WrappedCommand(String container, boolean needsRanks, boolean restarts) {
        this(container, needsRanks, restarts, OptionalLong.empty(), Optional.empty(), false);
    }
}
