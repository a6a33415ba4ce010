package dev.fusebox.agent.supervisor;

import dev.fusebox.agent.loop.DelayScheduler;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.RollCallResult;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.ContactRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The agent around {@link Supervision}. Timers run only in {@link #runTimers}. */
public final class TestingAgent implements Supervision.Environment {
    AsideMark aside = new AsideMark(Optional.empty());
    final List<Input> inputs = new ArrayList<>();
    List<EpochStatus> epochs = List.of();
    boolean attached = true;
    RollCallResult rollCall = RollCallResult.NONE;
    int changes;
    long nowNanos;
    long peerContactNanos = Long.MIN_VALUE;
    final List<ContactRequest> requests = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();

    public void runTimers() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    @Override
    public MemberId self() {
        return new MemberId("a");
    }

    @Override
    public DelayScheduler scheduler() {
        return (nanos, action) -> {
            timers.add(action);
            return () -> timers.remove(action);
        };
    }

    @Override
    public void accept(Input input) {
        inputs.add(input);
    }

    @Override
    public List<EpochStatus> epochs() {
        return epochs;
    }

    @Override
    public long nowNanos() {
        return nowNanos;
    }

    @Override
    public long peerContactNanos(GroupEpoch epoch) {
        return peerContactNanos;
    }

    @Override
    public RollCallResult rollCall(GroupEpoch epoch) {
        return rollCall;
    }

    @Override
    public void askOperator(List<ContactRequest> asked) {
        requests.addAll(asked);
    }

    @Override
    public boolean isTerminating() {
        return false;
    }

    @Override
    public boolean isAttached() {
        return attached;
    }

    @Override
    public void supervisorsChanged() {
        changes++;
    }

    @Override
    public AsideMark asideMark() {
        return aside;
    }

    @Override
    public void steppedAside(String process) {}

    @Override
    public void supervisedAgain() {}

    @Override
    public boolean hasWatchedRank() {
        return false;
    }
}
