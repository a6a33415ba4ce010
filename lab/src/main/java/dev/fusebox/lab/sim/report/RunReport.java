package dev.fusebox.lab.sim.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * The outcome of one run, with names and order as in the JSON. Times are milliseconds from the fault's {@code at}.
 *
 * @param hash the hash over all events; equal seeds give equal hashes
 * @param events the number of events
 */
public record RunReport(
        long seed,
        String hash,
        long events,
        List<FaultReport> faults,
        Verdicts verdicts,
        Burns burns,
        int flaps,
        List<Cut> cuts,
        List<BadLink> links,
        Traffic traffic,
        @JsonProperty("final") Final outcome,
        List<String> invariantsViolated) {

    /** The detection times of one fault. */
    public record FaultReport(
            int index,
            String kind,
            List<String> members,
            Optional<Double> firstSuspicionMillis,
            Optional<Double> firstVerdictMillis,
            NoticeTimes notice) {}

    /** When applications were notified, and how many live ones never were. */
    public record NoticeTimes(Optional<Double> p50, Optional<Double> p99, Optional<Double> last, int missing) {}

    /** Failure verdicts, classified by the ground truth at their time. The smaller sides of a partition are faulty. */
    public record Verdicts(int aboutFaulty, int healthyAboutHealthy, int faultyAboutHealthy) {}

    /** Expected and actual notifications, summed over all burns. */
    public record Burns(int expected, int told, int liveNotTold, int toldTwice, int withoutCause) {}

    /** A set of members reported as failed together, and how many members reported it. */
    public record Cut(List<String> members, int seenBy) {}

    /** A link reported as degraded: {@code from} does not hear {@code to}. */
    public record BadLink(String from, String to) {}

    /** The members' traffic after the first five seconds. */
    public record Traffic(
            double messagesPerMemberPerSecond,
            double bytesPerMemberPerSecond,
            double maxBytesPerMemberPerSecond,
            double wakeUpsPerMemberPerSecond) {}

    /** The final state: healthy members outside the current roster, and dead members inside it. */
    public record Final(List<String> healthyRemoved, List<String> faultyKept) {}
}
