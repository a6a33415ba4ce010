package dev.fusebox.core.roster;

/**
 * One member of a roster.
 *
 * @param id the member's id
 * @param name display name
 * @param address host:port of its agent
 * @param node failure domain by which votes are counted
 * @param zone wider failure domain, may be empty
 * @param joinedRevision the revision of this epoch in which it appeared, from 1
 * @param rankOrder sorts the members as their job's controller does; 0 if ranks follow the names
 */
public record RosterMember(
        MemberId id, String name, String address, String node, String zone, long joinedRevision, long rankOrder) {
    public RosterMember {
        if (joinedRevision < 1) {
            throw new IllegalArgumentException("joinedRevision is at least 1, not " + joinedRevision);
        }
    }

    /** Creates a member whose rank follows its name. */
    public RosterMember(MemberId id, String name, String address, String node, String zone, long joinedRevision) {
        this(id, name, address, node, zone, joinedRevision, 0);
    }

    /** Returns whether the member is in the first revision. The epoch waits for these members before it forms. */
    public boolean isFounder() {
        return joinedRevision == 1;
    }
}
