package dev.fusebox.operator.leader;

/** Is notified of role changes, in order and one at a time; must not block. */
public interface LeadershipListener {
    /** Called when this replica begins a new term. It must start from the stored state. */
    void leading(long term);

    /** Called when the Lease was not renewed in time, but no other holder is known. Nothing may be written. */
    void suspended();

    /**
     * Called when this replica leads again in the same term; no other replica led in between. If the claim expired
     * during a slow renewal, no call of {@link #suspended} comes first.
     */
    void resumed();

    /** Called when another replica leads or may lead. */
    void following();
}
