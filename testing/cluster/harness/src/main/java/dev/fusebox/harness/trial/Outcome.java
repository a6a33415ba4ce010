package dev.fusebox.harness.trial;

import dev.fusebox.harness.cluster.FaultKind;
import dev.fusebox.harness.observe.Percentiles;
import java.util.List;
import java.util.OptionalLong;

/**
 * The result of one run.
 *
 * @param run the position in the series, from 1
 * @param epoch the epoch that should burn
 * @param victim the name of a pod or a node
 * @param survivors the members with an application that kept running
 * @param statusMillis the time from the fault until a watcher saw FuseIntact=False; empty if it never did
 * @param ownStalls how often the survivors' agents detected a stall of their own
 * @param otherBurns the number of later epochs that burnt before the group recovered
 */
public record Outcome(
        FaultKind fault,
        int run,
        long epoch,
        String victim,
        List<Survivor> survivors,
        OptionalLong statusMillis,
        double ownStalls,
        long otherBurns) {
    /**
     * One surviving application.
     *
     * @param pod the pod's name
     * @param notices how often the application was notified of the burn
     * @param millis the time from the fault to the first notice; empty if there was none
     */
    public record Survivor(String pod, int notices, OptionalLong millis) {}

    public Outcome {
        survivors = List.copyOf(survivors);
    }

    public long notified() {
        return survivors.stream().filter(survivor -> survivor.notices() > 0).count();
    }

    public boolean allNotifiedOnce() {
        return !survivors.isEmpty() && survivors.stream().allMatch(survivor -> survivor.notices() == 1);
    }

    public boolean hadOwnStall() {
        return ownStalls > 0;
    }

    public List<Long> millis() {
        return survivors.stream()
                .map(Survivor::millis)
                .filter(OptionalLong::isPresent)
                .map(OptionalLong::getAsLong)
                .toList();
    }

    /** The line that ends a demo. */
    public String line() {
        Percentiles millis = Percentiles.of(millis());
        return "demo: " + notified() + " of " + survivors.size() + " survivors notified"
                + (millis.isEmpty() ? "" : ", p50 " + millis.at(50) + " ms, last " + millis.last() + " ms")
                + ", status " + (statusMillis.isPresent() ? statusMillis.getAsLong() + " ms" : "none");
    }
}
