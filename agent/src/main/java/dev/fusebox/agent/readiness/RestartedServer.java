package dev.fusebox.agent.readiness;

import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.proto.v1.ServerProbe;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Stands in for a server's readiness probe after a restart by fusebox-run. The kubelet does not see that restart, and
 * keeps the probe's old success until enough attempts have failed. On the loop's thread.
 */
public final class RestartedServer {
    private static final int TIMEOUT_MILLISECONDS = 5_000;

    private final Supplier<OptionalLong> restartNanos;
    private final CheckAttempt attempt;
    private final LongSupplier clock;

    private OptionalLong answeredRestartNanos = OptionalLong.empty();
    private boolean asking;

    /**
     * Creates the stand-in for a server that has not answered yet.
     *
     * @param restartNanos returns when the latest command ended that is to start again
     * @param clock monotonic nanoseconds
     */
    public RestartedServer(Supplier<OptionalLong> restartNanos, CheckAttempt attempt, LongSupplier clock) {
        this.restartNanos = restartNanos;
        this.attempt = attempt;
        this.clock = clock;
    }

    /** Returns whether the server has not answered, and the kubelet may not know that yet. If so, asks it again. */
    boolean isAwaited(ServerProbe probe) {
        OptionalLong restart = restartNanos.get();
        if (restart.equals(answeredRestartNanos)
                || TimeUnit.NANOSECONDS.toSeconds(clock.getAsLong() - restart.orElseThrow())
                        >= probe.getStaleSeconds()) {
            return false;
        }
        if (!asking) {
            checkOf(probe).ifPresent(check -> ask(check, restart));
        }
        return true;
    }

    private void ask(ApplicationCheck.Kind check, OptionalLong restart) {
        asking = true;
        attempt.start(check, TIMEOUT_MILLISECONDS, result -> {
            asking = false;
            if (result == CheckAttempt.Result.PASSED) {
                answeredRestartNanos = restart;
            }
        });
    }

    private static Optional<ApplicationCheck.Kind> checkOf(ServerProbe probe) {
        try {
            return Optional.of(
                    probe.getPath().isEmpty()
                            ? new ApplicationCheck.TcpPort(probe.getPort())
                            : new ApplicationCheck.HttpGet(probe.getPath(), probe.getPort()));
        } catch (IllegalArgumentException onlyTheKubeletCanAsk) {
            return Optional.empty();
        }
    }
}
