package dev.fusebox.world.cluster;

import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import java.util.OptionalLong;

/** The ways in which a command fails, as {@code fusebox-run} reports them. */
public enum Crash {
    EXIT(CommandFailure.Symptom.EXITED, 1, "training failed"),
    /** A broken GPU and a bug both print this. */
    EXCEPTION(CommandFailure.Symptom.RAISED, 1, "RuntimeError: CUDA error: unspecified launch failure"),
    STORAGE(CommandFailure.Symptom.RAISED, 1, "OSError: [Errno 107] Transport endpoint is not connected"),
    SEGFAULT(CommandFailure.Symptom.KILLED, 139, "Segmentation fault"),
    OUT_OF_MEMORY(
            CommandFailure.Symptom.KILLED,
            137,
            "OOMKilled: the kernel killed a process that ran out of memory; the limit is 1Gi"),
    OUT_OF_GPU_MEMORY(CommandFailure.Symptom.RAISED, 1, "torch.OutOfMemoryError: CUDA out of memory."),
    LOST_PEER(CommandFailure.Symptom.LOST_PEER, 1, "RuntimeError: Connection closed by peer");

    final int exitCode;
    private final CommandFailure.Symptom symptom;
    private final String line;

    Crash(CommandFailure.Symptom symptom, int exitCode, String line) {
        this.symptom = symptom;
        this.exitCode = exitCode;
        this.line = line;
    }

    boolean mayComeFromNode() {
        return this == EXIT || this == STORAGE || this == EXCEPTION || this == SEGFAULT;
    }

    CommandFailure.Builder report(OptionalLong step) {
        CommandFailure.Builder report = CommandFailure.newBuilder()
                .setSymptom(symptom)
                .setError(CommandError.newBuilder().setExitCode(exitCode).addLines(line));
        step.ifPresent(report.getErrorBuilder()::setStep);
        return report;
    }
}
