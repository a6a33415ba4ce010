package dev.fusebox.agent;

import dev.fusebox.agent.local.LocalApi;
import dev.fusebox.proto.v1.ApplicationState;
import java.util.function.BooleanSupplier;

/** How the application beside this agent does, as far as it showed. On the loop's thread. */
final class ApplicationStatus {
    private final LocalApi local;
    private final BooleanSupplier failed;
    private BooleanSupplier checkSucceeded = () -> false;

    /**
     * An application that no check looks at yet.
     *
     * @param failed whether it has failed and is not back
     */
    ApplicationStatus(LocalApi local, BooleanSupplier failed) {
        this.local = local;
        this.failed = failed;
    }

    /** What checks of it see: whether any succeeded yet. */
    void setCheckSucceeded(BooleanSupplier succeededOnce) {
        checkSucceeded = succeededOnce;
    }

    ApplicationState state() {
        if (failed.getAsBoolean()) {
            return ApplicationState.APPLICATION_FAILED_STATE;
        }
        return local.lifelinesOpened() > 0 || checkSucceeded.getAsBoolean()
                ? ApplicationState.APPLICATION_HEALTHY
                : ApplicationState.APPLICATION_UNKNOWN;
    }

    /** How often it said that it makes progress. */
    long progress() {
        return local.progress();
    }

    /**
     * Handles the pod's own preStop hook. After a failure the pod's end is a consequence, and not planned.
     *
     * @param first runs before, also after a failure
     */
    void onTermination(Runnable first) {
        local.onTermination(() -> {
            first.run();
            if (!failed.getAsBoolean()) {
                local.terminationBegins();
            }
        });
    }

    /** Whether {@code /prestop} on the health port has any effect. */
    boolean acceptsNetworkPrestop() {
        return local.acceptsNetworkPrestop();
    }

    /** The pod terminates, says a caller on the network. */
    void onNetworkPrestop() {
        if (!failed.getAsBoolean()) {
            local.onNetworkPrestop();
        }
    }
}
