package dev.fusebox.world.cluster;

import java.util.HashSet;
import java.util.Set;

/** The situations in which Fusebox cannot keep two epochs apart. {@code docs/start/limits.md} states each of them. */
final class KnownLimits {
    private static final double SAMPLE_SECONDS = 0.05;

    private final World world;
    private final SimJob job;
    private final Set<SimCommand> deletedUnheard = new HashSet<>();

    KnownLimits(World world, SimJob job) {
        this.world = world;
        this.job = job;
        world.api.model.watch(change -> {
            if (change.after().isMissingNode()) {
                job.commands.stream()
                        .filter(command -> command.pod.path.equals(change.path()))
                        .forEach(this::followForcedDeletion);
            }
        });
    }

    /** Returns whether the command may run beside those of a later epoch, and says so in the timeline. */
    boolean excuse(SimCommand command) {
        boolean excused = takesForcedDeletionForGraceful(command);
        if (excused) {
            world.log("a known limit excuses " + command);
        }
        return excused;
    }

    /**
     * The kubelet's SIGTERM is the same for both kinds of deletion, and only the operator tells them apart. Without its
     * word, the supervisor leaves the deadline to the kubelet, while the group waits only for the fence time.
     */
    private boolean takesForcedDeletionForGraceful(SimCommand command) {
        return deletedUnheard.contains(command) && command.pod.isTerminating();
    }

    private void followForcedDeletion(SimCommand command) {
        boolean told = command.pod
                .agent()
                .filter(agent -> agent.localApi.knowsOfForcedDeletion())
                .isPresent();
        if (told || !job.commands.contains(command)) {
            return;
        }
        if (command.pod.hearsLeader()) {
            world.after(SAMPLE_SECONDS, () -> followForcedDeletion(command));
        } else {
            deletedUnheard.add(command);
        }
    }
}
