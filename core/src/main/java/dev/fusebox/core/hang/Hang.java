package dev.fusebox.core.hang;

import dev.fusebox.core.roster.MemberId;
import java.util.List;

/**
 * A pause of the job that is much longer than any earlier pause of the members that cause it.
 *
 * @param millis time since the last progress
 * @param members the members that the others wait for; at most {@value #MAX_MEMBERS}, and none if the
 *     evidence points at no member
 * @param because the evidence, in sentences; cut at {@value #MAX_BECAUSE} characters
 * @param diagnosis what the first of these members is doing
 * @param processes the ranks that the others wait for, if the job has probes; at most {@value #MAX_PROCESSES}
 */
public record Hang(
        long millis, List<MemberId> members, String because, Diagnosis diagnosis, List<HungProcess> processes) {
    /** Enough for the ranks of one node. */
    public static final int MAX_MEMBERS = 8;
    /** Leaves room in a condition's message. */
    public static final int MAX_BECAUSE = 900;

    public static final int MAX_PROCESSES = 16;

    /** A rank, its process id within its container, and the file and line of its main thread, which may be empty. */
    public record HungProcess(MemberId member, int rank, int pid, String location) {}

    public Hang {
        members = List.copyOf(members);
        processes = List.copyOf(processes);
        because = because.substring(0, Math.min(because.length(), MAX_BECAUSE));
    }

    /** Creates a hang whose processes are unknown. */
    public Hang(long millis, List<MemberId> members, String because, Diagnosis diagnosis) {
        this(millis, members, because, diagnosis, List.of());
    }

    /** Returns the same hang with another duration. */
    public Hang lasting(long otherMillis) {
        return new Hang(otherMillis, members, because, diagnosis, processes);
    }

    /** Returns duration and evidence, for people. */
    public String text() {
        return "No progress for " + millis / 1_000 + " s. " + because;
    }

    /** Returns whether both name the same members and ranks. */
    public boolean namesSameAs(Hang other) {
        return members.equals(other.members) && ranks().equals(other.ranks());
    }

    private List<Integer> ranks() {
        return processes.stream().map(HungProcess::rank).toList();
    }
}
