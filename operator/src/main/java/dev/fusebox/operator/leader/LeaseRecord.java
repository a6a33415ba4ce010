package dev.fusebox.operator.leader;

/**
 * The content of the Lease.
 *
 * @param holder the holder's identity; empty if the Lease was released
 * @param address host:port at which the holder accepts agents
 * @param token random, and new in each term; a successor repeats it to prove that it has read the Lease
 * @param term the holder's term: how often the Lease has been acquired
 * @param version changes with each write
 */
public record LeaseRecord(String holder, String address, String token, long term, String version) {
    boolean released() {
        return holder.isEmpty();
    }
}
