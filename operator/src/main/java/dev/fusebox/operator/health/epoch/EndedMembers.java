package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a member's pod has left the current epoch, and whether the others can go on without it. Each end is
 * kept, so that it can be repeated to an agent that reconnects.
 *
 * <p>A member normally ends as soon as its pod terminates, finishes or disappears. The exception is a pod without which
 * the job cannot go on, here called a rank, as in distributed training. When such a pod terminates, it stays a member
 * for as long as its agent says that its command runs, so that the job can save a checkpoint. When that command has
 * exited, the epoch ends for all members. Not thread-safe.
 */
public final class EndedMembers {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;

    /**
     * The ends by pod UID. When an agent has missed more ends than fit here, it is not told of the oldest, and must
     * notice those itself.
     */
    private final Map<String, End> ends = new BoundedMap<>(2 * GroupSpec.MAX_MEMBERS);

    /** The terminating ranks whose commands still run, by pod UID. */
    private final Map<String, PodFact> saving = new HashMap<>();

    private long number;
    private Optional<String> firstToLeave = Optional.empty();
    /** Whether another leader of the operator began the epoch, and this one has yet to look for earlier ends. */
    private boolean inheritsEnds;

    /**
     * The end of one pod.
     *
     * @param beforeBurn whether the epoch was still under way, so that members may learn of the end while they run
     */
    record End(String uid, PodEnd how, boolean beforeBurn) {}

    public EndedMembers(CurrentEpoch epoch, AgentStates agentStates) {
        this.epoch = epoch;
        this.agentStates = agentStates;
    }

    /** Forgets the ends of an earlier epoch. */
    void followEpoch() {
        if (number != epoch.number()) {
            number = epoch.number();
            inheritsEnds = epoch.isInherited();
            ends.clear();
            saving.clear();
            firstToLeave = Optional.empty();
        }
    }

    /**
     * Returns the ends since the last call. After a change of leader, the first call also checks the selected pods that
     * are no members, because the restored member list lacks the pods that ended before it was restored.
     */
    List<End> update(Evaluation now) {
        followEpoch();
        Set<String> members = epoch.members().uids();
        Set<String> uids = new LinkedHashSet<>(members);
        if (inheritsEnds && epoch.phase().hasEpoch()) {
            now.pods().all().stream().filter(epoch.spec()::selects).forEach(pod -> uids.add(pod.uid()));
        }
        inheritsEnds = false;
        List<End> found = new ArrayList<>();
        for (String uid : uids) {
            PodFact pod = now.byUid().get(uid);
            if (ends.containsKey(uid) || (pod != null && pod.live())) {
                continue;
            }
            if (pod != null && members.contains(uid) && firstToLeave.isEmpty() && isNeeded(pod)) {
                firstToLeave = Optional.of(uid);
            }
            if (pod != null && members.contains(uid) && saves(pod)) {
                saving.put(uid, pod);
                continue;
            }
            Optional<PodFact> last = Optional.ofNullable(saving.remove(uid));
            PodEnd how = Optional.ofNullable(pod)
                    .or(() -> last)
                    .map(known -> isNeeded(known) ? PodEnd.departure(known) : PodEnd.of(uid, known))
                    .orElseGet(() -> PodEnd.of(uid, null));
            found.add(new End(uid, how, epoch.phase().hasEpoch()));
            ends.put(uid, found.getLast());
        }
        return found;
    }

    List<End> all() {
        return List.copyOf(ends.values());
    }

    boolean contains(String uid) {
        return ends.containsKey(uid);
    }

    /** Returns whether the pod is a terminating rank whose command still ran at the last update. */
    public boolean isSaving(String uid) {
        return saving.containsKey(uid);
    }

    /** Returns the first rank whose pod began to terminate while the epoch needed it. */
    public Optional<String> firstToLeave() {
        return firstToLeave;
    }

    int savingCount() {
        return saving.size();
    }

    /**
     * Returns whether running members may have been told to go on without the pod, so that they no longer take its
     * silence for a failure.
     */
    public boolean mayBeExcused(PodFact pod) {
        End end = ends.get(pod.uid());
        return end == null
                ? !pod.live() && !isSaving(pod.uid()) && !isRank(pod)
                : end.beforeBurn() && end.how().isPlainLeave();
    }

    /** Returns whether the pod is a terminating rank whose agent says that its command runs now. */
    boolean saves(PodFact pod) {
        return isNeeded(pod)
                && !pod.finished()
                && agentStates.isAttached(pod.uid())
                && agentStates.supervisors(pod.uid()).isRunning(epoch.spec().key());
    }

    /**
     * Returns whether the pod terminates, and the epoch cannot go on without its rank. The rule does not apply when the
     * spec lets every planned exit end the epoch anyway, or under {@code fate: None}, where no member's end stops the
     * others. A pod that joined after the epoch began is part of the job only while it runs a command.
     */
    boolean isNeeded(PodFact pod) {
        GroupSpec spec = epoch.spec();
        EpochMembers members = epoch.members();
        // Until the members have all connected to each other (the epoch has formed), the rule does not apply either.
        // RosterReviser then drops a terminating member, or gives the epoch up.
        boolean formed = epoch.fuse() == Fuse.INTACT
                || (epoch.fuse() == Fuse.FORMING && members.uids().stream().anyMatch(epoch.reports()::hasFormed));
        return formed
                && pod.ending()
                && !spec.burnOnLeave()
                && spec.fate() != Fate.NONE
                && isRank(pod)
                && (!members.hasJoinedLate(pod.uid())
                        || agentStates.supervisors(pod.uid()).isRunning(spec.key()));
    }

    /**
     * Returns whether the pod has unfinished work in a job that restarts when its members change, which its supervisor
     * states by the option {@code --on-join burn}. When the supervisor has not reported that option, because it has
     * never reached this leader, the command line in the pod's spec decides.
     */
    private boolean isRank(PodFact pod) {
        String group = epoch.spec().key();
        ReportedSupervisors supervisors = agentStates.supervisors(pod.uid());
        List<OnJoin> stated =
                supervisors.of(group).map(SupervisorReport::getOnJoin).toList();
        // When the pod's agent is connected and knows of no supervisor, the pod is no rank, whatever its spec says.
        boolean hasNone =
                agentStates.connection(pod.uid()).isPresent() && supervisors.state(pod, group) == Supervisor.NONE;
        return !hasNone
                && !agentStates.hasFinished(pod, group)
                && (stated.isEmpty() ? pod.command().options().burnsOnJoin() : stated.contains(OnJoin.BURN));
    }
}
