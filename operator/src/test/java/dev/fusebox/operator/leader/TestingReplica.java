package dev.fusebox.operator.leader;

import dev.fusebox.proto.v1.Takeover;
import java.util.ArrayList;
import java.util.List;

/** One candidate on a clock of its own, and what it was told. */
final class TestingReplica implements LeadershipListener {
    final List<String> told = new ArrayList<>();
    final Leadership leadership;
    final LeaderCandidate candidate;

    /** The announcements of takeovers that this replica has sent. */
    final List<Call> calls = new ArrayList<>();

    long nowNanos;

    record Call(String address, Takeover takeover, Runnable settled) {}

    TestingReplica(String name, LeaseStore store, long startNanos) {
        nowNanos = startNanos;
        leadership = new Leadership(() -> nowNanos);
        candidate = new LeaderCandidate(
                store,
                name,
                name + ":7443",
                (address, takeover, settled) -> calls.add(new Call(address, takeover, settled)),
                leadership,
                this,
                () -> nowNanos);
    }

    void passes(double seconds) {
        nowNanos += (long) (seconds * 1e9);
    }

    @Override
    public void leading(long term) {
        told.add("leading " + term);
    }

    @Override
    public void suspended() {
        told.add("suspended");
    }

    @Override
    public void resumed() {
        told.add("resumed");
    }

    @Override
    public void following() {
        told.add("following");
    }
}
