package dev.fusebox.demo.group;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Keeps the group running. It injects one fault at a time, and undoes it after the agents have found it. Thread-safe. */
public final class FaultRunner {
    private static final Duration POLL = Duration.ofMillis(100);
    /** How long a failed member stays away, so that a visitor can read the page. */
    private static final Duration OUTAGE = Duration.ofSeconds(5);
    /** A fault that burns no fuse is undone after this time. */
    private static final Duration LONGEST_FAULT = Duration.ofSeconds(60);

    private final LocalGroup group;
    private final BlockingQueue<Request> requests = new ArrayBlockingQueue<>(1);
    private volatile boolean underWay;

    private record Request(Fault fault, int rank) {}

    public FaultRunner(LocalGroup group) {
        this.group = group;
    }

    /** Returns why no fault is accepted now. The sentence names neither member nor fault: that is the agents' part. */
    public Optional<String> busy() {
        if (underWay) {
            return Optional.of("The demo undoes the fault in a few seconds.");
        }
        return group.isProgressing()
                ? Optional.empty()
                : Optional.of("The buttons work once the job has run for a few seconds.");
    }

    /** Queues the fault, or returns why not. */
    public synchronized Optional<String> request(Fault fault, PodIdentity pod) {
        Optional<String> refusal = busy();
        if (refusal.isEmpty()) {
            underWay = true;
            requests.add(new Request(fault, pod.rank()));
        }
        return refusal;
    }

    /** Runs until the process ends. */
    public void run() throws IOException, InterruptedException {
        while (true) {
            group.startMissingPods();
            Request request = requests.poll(1, TimeUnit.SECONDS);
            if (request != null) {
                injectAndUndo(request.fault(), group.pod(request.rank()));
                underWay = false;
            }
        }
    }

    private void injectAndUndo(Fault fault, LocalPod pod) throws IOException, InterruptedException {
        OptionalLong epoch = group.intactEpoch();
        long startNanos = System.nanoTime();
        pod.inject(fault);
        while (group.intactEpoch().equals(epoch) && System.nanoTime() - startNanos < LONGEST_FAULT.toNanos()) {
            Thread.sleep(POLL);
        }
        // A hang is on the page before its burn, and the burn restarts the job at once.
        if (fault != Fault.HANG) {
            Thread.sleep(OUTAGE);
        }
        pod.heal();
    }
}
