package dev.fusebox.world.cluster;

import dev.fusebox.agent.supervisor.HardLease;
import dev.fusebox.agent.supervisor.SupervisorAnswer;

/**
 * What one execution of the modelled supervisor saw and did, for {@code replay_test.go}.
 * Each line has the nanoseconds since the command's start, an event or a signal, and its arguments.
 */
final class SupervisorTrace {
    private final StringBuilder lines = new StringBuilder();
    private final SimProcess process;
    private final long startNanos;

    SupervisorTrace(SimProcess process) {
        this.process = process;
        this.startNanos = process.nowNanos();
    }

    void add(String line) {
        lines.append(process.nowNanos() - startNanos).append(' ').append(line).append('\n');
    }

    /** Returns the arguments of a renewal that answers the request of that time. */
    String of(SupervisorAnswer answer, long requestedAt) {
        HardLease hard = answer.hardLease();
        return hard.milliseconds() == 0
                ? of(answer)
                : of(answer) + " " + hard.milliseconds() + " " + hard.endMilliseconds() + " "
                        + (requestedAt - startNanos);
    }

    private static String of(SupervisorAnswer answer) {
        return answer.intact() + " " + answer.over() + " " + answer.terminating() + " " + answer.timeoutMilliseconds()
                + " " + answer.periodMilliseconds() + " " + answer.silenceMilliseconds();
    }

    @Override
    public String toString() {
        return lines.toString();
    }
}
