package dev.fusebox.operator.facts;

import dev.fusebox.proto.v1.ServerProbe;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A command that the label {@code fusebox.dev/run} has wrapped.
 *
 * @param report empty until its supervisor has reported to this replica of the operator
 * @param defaultRestarts false if the annotation has {@code --restarts} or {@code --give-up-after}
 * @param probeSeconds how long after the container's start its own probes can have passed; empty if it is ready
 * @param readinessProbe that of its container
 * @param hasBuiltInProfile whether its pod's own label names a built-in profile. No other pod starts by itself
 * @param comesBack when the kubelet restarts its container in the same pod
 */
public record WrappedCommand(
        String container,
        Optional<RankReport> report,
        boolean defaultRestarts,
        OptionalLong probeSeconds,
        Optional<ServerProbe> readinessProbe,
        boolean hasBuiltInProfile,
        ComesBack comesBack) {
    /** The effect of a container's restart policy and rules. */
    public enum ComesBack {
        NEVER,
        SOMETIMES,
        ALWAYS
    }

    /** Creates the fact for a container without probes. */
    public WrappedCommand(String container, Optional<RankReport> report, boolean defaultRestarts) {
        this(container, report, defaultRestarts, OptionalLong.empty(), Optional.empty(), false, ComesBack.NEVER);
    }

    public WrappedCommand with(RankReport newer) {
        return new WrappedCommand(
                container,
                Optional.of(newer),
                defaultRestarts,
                probeSeconds,
                readinessProbe,
                hasBuiltInProfile,
                comesBack);
    }

    /** Returns whether its supervisor has said that only Fusebox can give it its rank. */
    public boolean needsRank() {
        return report.filter(RankReport::needsRank).isPresent();
    }

    /** Returns whether it needs its rank, or its supervisor has yet to say. */
    public boolean mayNeedRank() {
        return report.map(RankReport::needsRank).orElse(true);
    }

    /** Returns whether it may step aside by itself, as long as no operator has heard its pod. */
    public boolean startsAlone() {
        return report.map(RankReport::startsAlone).orElse(hasBuiltInProfile);
    }
}
