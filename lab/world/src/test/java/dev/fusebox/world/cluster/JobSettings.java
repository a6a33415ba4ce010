package dev.fusebox.world.cluster;

/**
 * The settings of a job under {@code fusebox-run}.
 *
 * @param graceSeconds the option {@code --grace}
 * @param terminationGraceSeconds the pods' grace period
 * @param burnsOnLeave whether the group has {@code onLeave: Burn}
 * @param failsWithPeers whether a command fails soon after another of its epoch has ended, as in a collective
 * @param quickDetection whether the group has a service's quick detection settings, not the slower ones of other seeds
 */
public record JobSettings(
        int minMembers,
        int graceSeconds,
        int terminationGraceSeconds,
        boolean burnsOnLeave,
        boolean failsWithPeers,
        boolean quickDetection,
        int saveWithinSeconds,
        boolean waitsForAll) {
    /** Creates settings without {@code --save-within}, and with {@code --wait-for-all=false}. */
    public JobSettings(
            int minMembers,
            int graceSeconds,
            int terminationGraceSeconds,
            boolean burnsOnLeave,
            boolean failsWithPeers,
            boolean quickDetection) {
        this(minMembers, graceSeconds, terminationGraceSeconds, burnsOnLeave, failsWithPeers, quickDetection, 0, false);
    }

    int longestGraceSeconds() {
        return Math.max(graceSeconds, saveWithinSeconds);
    }
}
