package dev.fusebox.world.cluster;

import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import java.util.List;
import java.util.OptionalLong;

/** The ways in which a command fails, as {@code fusebox-run} reports them. */
public enum Crash {
    EXIT(CommandFailure.Symptom.EXITED, 1, "training failed"),
    /** A broken GPU and a bug both print this. */
    EXCEPTION(CommandFailure.Symptom.RAISED, 1, "RuntimeError: CUDA error: unspecified launch failure"),
    STORAGE(CommandFailure.Symptom.RAISED, 1, "OSError: [Errno 107] Transport endpoint is not connected"),
    WATCHDOG(
            CommandFailure.Symptom.RAISED,
            1,
            "what():  Process group watchdog thread terminated with exception: CUDA error: uncorrectable ECC error encountered"),
    /** NCCL says this for each failed completion, on both ends of a link. */
    REMOTE_ERROR(CommandFailure.Symptom.LOST_PEER, 1, "ncclRemoteError: A call failed possibly due to a network error"),
    SEGFAULT(CommandFailure.Symptom.KILLED, 139, "Segmentation fault"),
    OUT_OF_MEMORY(
            CommandFailure.Symptom.KILLED,
            137,
            "OOMKilled: the kernel killed a process that ran out of memory; the limit is 1Gi"),
    OUT_OF_GPU_MEMORY(CommandFailure.Symptom.RAISED, 1, "torch.OutOfMemoryError: CUDA out of memory."),
    LOST_PEER(CommandFailure.Symptom.LOST_PEER, 1, "RuntimeError: Connection closed by peer");

    final int exitCode;
    private final CommandFailure.Symptom symptom;

    /** The decisive line, which here is the only one. */
    private final String line;

    Crash(CommandFailure.Symptom symptom, int exitCode, String line) {
        this.symptom = symptom;
        this.exitCode = exitCode;
        this.line = line;
    }

    /** Returns whether the error says only that a peer has gone. */
    boolean blamesPeer() {
        return symptom == CommandFailure.Symptom.LOST_PEER;
    }

    boolean mayComeFromNode() {
        return this == EXIT
                || this == STORAGE
                || this == EXCEPTION
                || this == SEGFAULT
                || this == WATCHDOG
                || this == REMOTE_ERROR;
    }

    CommandFailure.Builder report(OptionalLong step) {
        CommandFailure.Builder report = CommandFailure.newBuilder()
                .setSymptom(symptom)
                .setDecisiveLine(line)
                .setTraits(ErrorLines.traits(line, List.of(line)))
                .setError(CommandError.newBuilder().setExitCode(exitCode).addLines(line));
        step.ifPresent(report.getErrorBuilder()::setStep);
        return report;
    }
}
