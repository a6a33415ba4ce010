package dev.fusebox.world.cluster;

import java.util.HashSet;
import java.util.Set;

/** The situations in which Fusebox cannot keep two epochs apart. {@code docs/start/limits.md} states each of them. */
final class KnownLimits {
    private static final double SAMPLE_SECONDS = 0.05;

    private final World world;
    private final SimJob job;
    private final Set<SimCommand> deletedUnheard = new HashSet<>();
    private final Set<SimCommand> missedByKubelet = new HashSet<>();
    private final Set<SimCommand> releasedByOperator = new HashSet<>();
    private final Set<SimCommand> excused = new HashSet<>();

    KnownLimits(World world, SimJob job) {
        this.world = world;
        this.job = job;
        world.api.model.watch(change -> job.commands.stream()
                .filter(command -> command.pod.path.equals(change.path()) && !command.pod.isLive())
                .forEach(change.after().isMissingNode() ? this::followForcedDeletion : this::followDeletion));
    }

    /** Returns whether the command may run beside those of a later epoch, and says so in the timeline. */
    boolean excuse(SimCommand command) {
        if ((takesForcedDeletionForGraceful(command) || terminatesWithoutKubeletAndOperator(command))
                && excused.add(command)) {
            world.log("a known limit excuses " + command);
        }
        return excused.contains(command);
    }

    boolean hasExcused() {
        return !excused.isEmpty();
    }

    /**
     * A pod that knows of its deletion needs no peers and keeps its command, for the kubelet to end. A kubelet that
     * learns late of the deletion misses the deadline, and only the operator could make up for that.
     */
    private boolean terminatesWithoutKubeletAndOperator(SimCommand command) {
        return missedByKubelet.contains(command)
                && (releasedByOperator.contains(command) || command.pod.isTerminating())
                && !command.pod.hearsLeader();
    }

    private void followDeletion(SimCommand command) {
        if (command.pod.isTerminating() || !job.commands.contains(command)) {
            return;
        }
        if (!command.pod.node.reachesApi() || !world.api.isUp()) {
            missedByKubelet.add(command);
        }
        if (command.pod.hearsLeader()) {
            releasedByOperator.add(command);
        }
        world.after(SAMPLE_SECONDS, () -> followDeletion(command));
    }

    /**
     * The kubelet's SIGTERM is the same for both kinds of deletion, and only the operator tells them apart. Without its
     * word, the supervisor leaves the deadline to the kubelet, while the group waits only for the fence time.
     */
    private boolean takesForcedDeletionForGraceful(SimCommand command) {
        boolean outlastsFence =
                command.pod.released || job.settings.terminationGraceSeconds() > job.settings.longestGraceSeconds();
        return deletedUnheard.contains(command) && command.pod.isTerminating() && outlastsFence;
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
