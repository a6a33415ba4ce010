package dev.fusebox.world.cluster;

import java.util.OptionalLong;

/** A command that has replaced its supervisor, which has stepped aside. Its end is that of the container. */
final class CommandAlone implements Program.Rank {
    private final SimSupervisor replaced;
    private boolean terminated;

    CommandAlone(SimSupervisor replaced) {
        this.replaced = replaced;
    }

    @Override
    public SimPod pod() {
        return replaced.pod;
    }

    @Override
    public boolean isUndisturbed() {
        return !terminated && replaced.process.runs();
    }

    @Override
    public boolean hasExited() {
        return replaced.process.hasEnded();
    }

    @Override
    public void fail(Crash how, OptionalLong step) {
        replaced.exit("has stepped aside, and its command fails: " + how);
    }

    void onSigterm() {
        terminated = true;
        replaced.process.after(
                World.nanos(replaced.job.saveSeconds.orElse(0)),
                () -> replaced.exit("has stepped aside, and its command has terminated"));
    }
}
