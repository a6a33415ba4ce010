package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Tells the pods of a group why the barrier still holds up their next epoch. Each agent passes the reason to its
 * supervisor, which logs it while it waits to start the job's command.
 *
 * <p>The message also says that the last epoch is over. When an agent has missed that end, its command would otherwise
 * keep running, and so hold up the next epoch. Not thread-safe; time is an argument.
 */
public final class BarrierMessages {
    /**
     * The delay before the first message, and between two messages. Most waits are shorter and need no message, and in
     * a large group the reason changes with each member's report.
     */
    private static final long PERIOD_NANOS = 1_000_000_000L;

    /**
     * A reason is shown for at least this time multiplied by the number of pods, so for 10 s with 1000 pods. A new
     * reason costs a message to every pod, so a larger group changes it less often.
     */
    private static final long REASON_NANOS_PER_POD = 10_000_000L;

    /** The protocol's limit for {@code BarrierStatus.waiting_for}. */
    private static final int MAX_REASON_LENGTH = 1_024;

    private final AgentStates agentStates;
    private final FinishedMembers finished;
    /** The last message that each agent was sent, by pod UID. */
    private final Map<String, OperatorMessage> sent = new HashMap<>();

    private Set<String> toldToExit = Set.of();
    private Optional<Long> dueNanos = Optional.empty();
    private String shownReason = "";
    private long shownSinceNanos;

    public BarrierMessages(AgentStates agentStates) {
        this.agentStates = agentStates;
        this.finished = new FinishedMembers(agentStates);
    }

    /** Records that the agent has reconnected. It gets the message again, which the old stream may have lost. */
    public void reattached(String uid) {
        sent.remove(uid);
    }

    /**
     * Records the members of the running epoch, so that a later message can say whether so many of them have completed
     * their work that the job cannot restart.
     */
    public void members(Set<String> members, GroupPods pods) {
        finished.update(members, pods);
    }

    public void epochBegins() {
        finished.epochBegins();
        sent.clear();
        toldToExit = Set.of();
        shownReason = "";
        dueNanos = Optional.empty();
    }

    /**
     * Returns the messages that are due while the group waits for its next epoch.
     *
     * @param endedEpoch the number of the last epoch; 0 before the first
     * @param reason what the group waits for, as text for the pods' logs
     * @param awaited the pods that hold up the next epoch
     * @param mustExit the UIDs of the pods that are told that no epoch can begin, whatever the others are told
     */
    public List<AgentPush> update(
            GroupSpec spec,
            long endedEpoch,
            String reason,
            List<AwaitedPod> awaited,
            Set<String> mustExit,
            Evaluation now) {
        GroupPods pods = now.pods();
        long nowNanos = now.nowNanos();
        finished.update(Set.of(), pods);
        boolean due = dueNanos.filter(at -> nowNanos - at >= 0).isPresent();
        if (due || dueNanos.isEmpty()) {
            dueNanos = Optional.of(nowNanos + PERIOD_NANOS);
        }
        // When a supervisor has exited, its order is taken back at once, because its successor would follow it too.
        boolean takesBack = !mustExit.containsAll(toldToExit);
        if (!due && !takesBack) {
            return List.of();
        }
        if (shownReason.isEmpty() || nowNanos - shownSinceNanos >= pods.all().size() * REASON_NANOS_PER_POD) {
            shownReason = reason.substring(0, Math.min(reason.length(), MAX_REASON_LENGTH));
            shownSinceNanos = nowNanos;
        }
        BarrierStatus.Builder status = BarrierStatus.newBuilder()
                .setGroup(spec.key())
                .setEndedEpoch(endedEpoch)
                .setWaitingFor(shownReason)
                .setExemptFromWait(AwaitedPod.isExemptFromWait(awaited))
                .setCannotBegin(finished.leaveTooFew(pods, spec.minMembers()));
        OperatorMessage usual = OperatorMessage.newBuilder().setBarrier(status).build();
        OperatorMessage last = OperatorMessage.newBuilder()
                .setBarrier(status.setCannotBegin(true))
                .build();
        toldToExit = mustExit;
        return toAgentsThatLack(uid -> mustExit.contains(uid) ? last : usual, spec.key(), pods.all());
    }

    /** Addresses its message to each connected agent that has a supervisor for the group, and lacks that message. */
    private List<AgentPush> toAgentsThatLack(
            Function<String, OperatorMessage> messageFor, String group, Collection<PodFact> pods) {
        Map<String, OperatorMessage> before = Map.copyOf(sent);
        sent.clear();
        List<AgentPush> pushes = new ArrayList<>();
        for (PodFact pod : pods) {
            String uid = pod.uid();
            if (agentStates.isAttached(uid)
                    && agentStates.supervisors(uid).of(group).findAny().isPresent()) {
                OperatorMessage message = messageFor.apply(uid);
                sent.put(uid, message);
                if (!message.equals(before.get(uid))) {
                    pushes.add(new AgentPush(uid, message));
                }
            }
        }
        return pushes;
    }
}
