package dev.fusebox.agent.supervisor;

import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.concurrent.TimeUnit;

/** The operator's latest advice, which ends a wait that no operator is left to end. Time is an argument. */
final class KeptAdvice {

    private RunAdvice latest = RunAdvice.getDefaultInstance();
    private long ranInEpoch;
    private long unheardSinceNanos;

    void advise(RunAdvice advice) {
        latest = advice;
    }

    /** Takes each report of a supervisor. One that waits reports every second. */
    void reported(SupervisorState state, boolean attached, long nowNanos) {
        long epoch = attached || state.state() != SupervisorReport.State.WAITING ? 0 : state.epoch();
        if (epoch != ranInEpoch) {
            ranInEpoch = epoch;
            unheardSinceNanos = nowNanos;
        }
    }

    RunAdvice at(long nowNanos) {
        if (ranInEpoch == 0
                || latest.getUnheardExitCode() == 0
                || nowNanos - unheardSinceNanos < TimeUnit.SECONDS.toNanos(latest.getUnheardSeconds())) {
            return latest;
        }
        return latest.toBuilder()
                .setAction(RunAdvice.Action.EXIT)
                .setExitCode(latest.getUnheardExitCode())
                .setExitEpoch(ranInEpoch)
                .setReason("This pod has waited for " + latest.getUnheardSeconds()
                        + " s without reaching the operator. Check the operator, and this pod's network.")
                .build();
    }
}
