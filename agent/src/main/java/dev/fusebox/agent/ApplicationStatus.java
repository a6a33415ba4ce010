package dev.fusebox.agent;

import dev.fusebox.agent.local.LocalApi;
import dev.fusebox.proto.v1.ApplicationState;
import java.util.function.BooleanSupplier;

/** The state of the application, as seen through lifelines and checks. On the loop's thread. */
final class ApplicationStatus {
    private final LocalApi local;
    private final BooleanSupplier failed;
    private BooleanSupplier checkSucceeded = () -> false;

    /**
     * Creates the status of an application that has no checks yet.
     *
     * @param failed whether the application has failed and not recovered
     */
    ApplicationStatus(LocalApi local, BooleanSupplier failed) {
        this.local = local;
        this.failed = failed;
    }

    /** Sets the supplier that reports whether any application check has succeeded yet. */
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

    /** Returns the number of progress reports from the application. */
    long progress() {
        return local.progress();
    }

    /**
     * Handles the pod's own preStop hook. After a failure, termination is a consequence and does not count as a leave.
     *
     * @param first runs first when the hook is called, even after a failure
     */
    void onTermination(Runnable first) {
        local.onTermination(() -> {
            first.run();
            if (!failed.getAsBoolean()) {
                local.terminationBegins();
            }
        });
    }

    /** Returns whether {@code /prestop} on the health port has any effect. */
    boolean acceptsNetworkPrestop() {
        return local.acceptsNetworkPrestop();
    }

    /** Handles {@code /prestop} on the health port. Ignored if the application has failed. */
    void onNetworkPrestop() {
        if (!failed.getAsBoolean()) {
            local.onNetworkPrestop();
        }
    }
}
