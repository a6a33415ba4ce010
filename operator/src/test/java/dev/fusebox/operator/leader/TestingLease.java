package dev.fusebox.operator.leader;

import java.util.Optional;

/** A Lease in memory, with the faults that a test asks for. */
final class TestingLease implements LeaseStore {
    Optional<LeaseRecord> stored = Optional.empty();
    boolean away;
    boolean loseAnswers;
    Runnable beforeWrite = () -> {};
    Runnable beforeRead = () -> {};
    int writes;
    private int versions;

    @Override
    public Optional<LeaseRecord> read() throws Unavailable {
        if (away) {
            throw new Unavailable("away", new IllegalStateException());
        }
        beforeRead.run();
        return stored;
    }

    @Override
    public Optional<LeaseRecord> write(LeaseRecord claim, Optional<String> over) throws Unavailable {
        if (away) {
            throw new Unavailable("away", new IllegalStateException());
        }
        beforeWrite.run();
        if (!stored.map(LeaseRecord::version).equals(over)) {
            return Optional.empty();
        }
        versions++;
        writes++;
        stored = Optional.of(
                new LeaseRecord(claim.holder(), claim.address(), claim.token(), claim.term(), "v" + versions));
        if (loseAnswers) {
            throw new Unavailable("lost", new IllegalStateException());
        }
        return stored;
    }
}
