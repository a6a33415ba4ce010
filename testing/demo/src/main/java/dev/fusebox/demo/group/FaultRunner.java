package dev.fusebox.demo.group;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Keeps the group running, apart from the members that the visitor has broken and not yet healed. Thread-safe. */
public final class FaultRunner {
    private static final Duration POLL = Duration.ofMillis(250);

    private final LocalGroup group;
    private final Set<Integer> brokenRanks = new HashSet<>();

    public FaultRunner(LocalGroup group) {
        this.group = group;
    }

    /** Returns why no fault is accepted now. */
    public synchronized Optional<String> busy() {
        return group.isProgressing() || canHeal()
                ? Optional.empty()
                : Optional.of("The buttons work once the job has run for a few seconds.");
    }

    /** Returns whether a member stays broken until {@link #heal}. */
    public synchronized boolean canHeal() {
        return !brokenRanks.isEmpty();
    }

    /** Injects the fault, or returns why not. */
    public synchronized Optional<String> inject(Fault fault, PodIdentity pod) throws IOException {
        Optional<String> refusal = fault == Fault.HANG && canHeal()
                ? Optional.of("The job waits for a broken member, so it cannot hang. Press Heal all first.")
                : busy();
        if (refusal.isEmpty()) {
            group.pod(pod.rank()).inject(fault);
            // A hang needs no healing, because its burn restarts the job.
            if (fault != Fault.HANG) {
                brokenRanks.add(pod.rank());
            }
        }
        return refusal;
    }

    /** Undoes all faults. A killed member gets a new pod. */
    public synchronized void heal() throws IOException {
        for (int rank : brokenRanks) {
            group.pod(rank).heal();
        }
        brokenRanks.clear();
    }

    /** Runs until the process ends. */
    public void run() throws IOException, InterruptedException {
        while (true) {
            synchronized (this) {
                group.startMissingPods(brokenRanks);
            }
            Thread.sleep(POLL);
        }
    }
}
