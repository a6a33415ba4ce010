package dev.fusebox.world.cluster;

import dev.fusebox.core.member.Notice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks that each member sees exactly one burn after a peer of its epoch has failed. It sees faults, processes and
 * notifications, and reads no cause. A member that has finished, or whose pod terminates, waits for no peer.
 */
public final class NoticeReferee {
    /** The time for a command that has ended in a pod which the member reaches. */
    private static final int ENDED_SECONDS = 5;

    /** The time for any other failure. The manual promises a minute for a frozen pod under the profile training. */
    public static final int SILENT_SECONDS = 75;

    /** A pod that has been silent for this long when it is deleted has failed. */
    private static final int BEFORE_DELETION_SECONDS = 5;

    private final World world;
    private final Consumer<String> violation;
    private final List<String> violations = new ArrayList<>();
    private final Map<SimPod, View> views = new LinkedHashMap<>();
    private final Map<SimPod, Set<Long>> burns = new HashMap<>();
    private final Map<SimPod, Set<Long>> heardBurns = new HashMap<>();

    /** The epoch that a member was last told of. */
    private static final class View {
        final long epoch;
        final Map<String, Peer> peers = new TreeMap<>();
        boolean intact;

        /** The peers that were not well at the last sample. The counts of all others are 0. */
        List<SimPod> watched = List.of();

        View(long epoch) {
            this.epoch = epoch;
        }
    }

    /** Counts only the seconds in which the member's own agent has run. */
    private static final class Peer {
        int silentSeconds;
        int endedSeconds;
        int untoldSeconds;
    }

    NoticeReferee(World world, Consumer<String> violation) {
        this.world = world;
        this.violation = violation.andThen(violations::add);
    }

    /** Returns the failures that were not told, or told twice. */
    public List<String> violations() {
        return List.copyOf(violations);
    }

    void forget(SimPod pod) {
        views.remove(pod);
        burns.remove(pod);
        heardBurns.remove(pod);
    }

    /** Returns whether the pod was notified of the burn of that epoch. */
    public boolean wasTold(SimPod pod, long epoch) {
        return burns.getOrDefault(pod, Set.of()).contains(epoch);
    }

    /** Returns whether the pod has been connected to the operator's leader at any time since then. */
    boolean wasHeardAfterBurn(SimPod pod, long epoch) {
        return heardBurns.getOrDefault(pod, Set.of()).contains(epoch);
    }

    void onNotice(SimPod pod, Notice notice) {
        long epoch = notice.groupEpoch().epoch();
        switch (notice) {
            case Notice.MemberJoined joined ->
                view(pod, epoch).peers.putIfAbsent(joined.subject().value(), new Peer());
            case Notice.FuseIntact intact -> view(pod, epoch).intact = true;
            case Notice.RemovedFromGroup removed -> views.remove(pod);
            case Notice.FuseBurnt burnt -> {
                world.log("  " + pod + " is told of the burn of epoch " + epoch + ": "
                        + burnt.cause().detail());
                if (!burns.computeIfAbsent(pod, first -> new HashSet<>()).add(epoch)) {
                    violation.accept("told twice: " + pod + " of the burn of epoch " + epoch);
                }
            }
            default -> {}
        }
    }

    private View view(SimPod pod, long epoch) {
        return views.merge(pod, new View(epoch), (known, next) -> known.epoch == epoch ? known : next);
    }

    /** Is called once per second. */
    void sample() {
        burns.forEach((pod, epochs) -> {
            if (!epochs.equals(heardBurns.get(pod)) && pod.hearsLeader()) {
                heardBurns.put(pod, Set.copyOf(epochs));
            }
        });
        Map<Long, List<SimPod>> unwellByEpoch = new HashMap<>();
        views.forEach((member, view) -> {
            if (view.intact && !wasTold(member, view.epoch) && dependsOnPeers(member, view.epoch)) {
                List<SimPod> unwell = member.isReachable()
                        ? unwellByEpoch.computeIfAbsent(view.epoch, this::unwellIn)
                        : List.copyOf(world.pods);
                Set<SimPod> due = new LinkedHashSet<>(unwell);
                due.addAll(view.watched);
                view.watched = unwell;
                for (SimPod pod : due) {
                    Peer peer = view.peers.get(pod.name);
                    if (peer != null && isOverdue(member, pod, peer, view.epoch)) {
                        view.intact = false;
                        violation.accept("untold: " + member + " sees no burn of epoch " + view.epoch
                                + " after the end of " + pod);
                    }
                }
            }
        });
    }

    /** Leaves out the pods in which a member with a sound network sees no failure. That spares a large job n² checks. */
    private List<SimPod> unwellIn(long epoch) {
        return world.pods.stream()
                .filter(pod -> !pod.isUntouched()
                        || pod.group
                                .job
                                .flatMap(job -> job.command(pod, epoch))
                                .filter(SimCommand::hasExited)
                                .isPresent())
                .toList();
    }

    private static boolean dependsOnPeers(SimPod member, long epoch) {
        return member.agentRuns()
                && member.group.burns()
                && !member.isTerminating()
                && member.isLive()
                && member.group
                        .job
                        .map(job -> job.command(member, epoch)
                                .filter(SimCommand::isUndisturbed)
                                .isPresent())
                        .orElse(true);
    }

    private boolean isOverdue(SimPod member, SimPod pod, Peer peer, long epoch) {
        Optional<SimCommand> command = pod.group.job.flatMap(job -> job.command(pod, epoch));
        boolean dispensable = !pod.isLive()
                && pod.group.job.filter(job -> job.continuesOnJoin).isPresent();
        if (dispensable || command.filter(SimCommand::hasFinished).isPresent()) {
            return false;
        }
        boolean silent = !pod.agentRuns() || !pod.reaches(member);
        boolean ended = command.filter(SimCommand::hasExited).isPresent();
        boolean leaves = pod.isTerminating() || !pod.isLive();
        if (!leaves || command.isPresent()) {
            peer.silentSeconds = silent ? peer.silentSeconds + 1 : 0;
        }
        boolean failed = ended || pod.hasFailed() || peer.silentSeconds >= BEFORE_DELETION_SECONDS;
        // Such a pod's agent announces a leave, and only Kubernetes knows better.
        boolean needsOperator = pod.isTerminating() && command.isEmpty();
        if (!failed) {
            peer.untoldSeconds = 0;
        } else if (!needsOperator || (member.hearsLeader() && world.api.isUp())) {
            peer.untoldSeconds++;
        }
        peer.endedSeconds =
                ended && !silent && !leaves && peer.endedSeconds + 1 == peer.untoldSeconds ? peer.untoldSeconds : 0;
        return peer.untoldSeconds > SILENT_SECONDS || peer.endedSeconds > ENDED_SECONDS;
    }
}
