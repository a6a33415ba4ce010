package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the supervisors of a group what its next epoch waits for. The message also says that the last epoch is over, so
 * an agent that has missed the burn cannot hold up the barrier. Not thread-safe; time is an argument.
 */
public final class BarrierMessages {
    /** Most waits are shorter and need no message. In a large group, the reason changes with each member's report. */
    private static final long PERIOD_NANOS = 1_000_000_000L;

    /** A new reason goes to every pod, so a larger group keeps its reason for longer: 10 s with 1000 pods. */
    private static final long REASON_NANOS_PER_POD = 10_000_000L;

    private static final int MAX_REASON_LENGTH = 1_024;

    private final AgentStates agentStates;
    private final FinishedMembers finished;
    private final Map<String, OperatorMessage> sent = new HashMap<>();
    private Optional<Long> dueNanos = Optional.empty();
    private String shownReason = "";
    private long shownSinceNanos;

    public BarrierMessages(AgentStates agentStates) {
        this.agentStates = agentStates;
        this.finished = new FinishedMembers(agentStates);
    }

    /** Forgets what the agent was sent, because it may have been lost with the old stream. */
    public void reattached(String uid) {
        sent.remove(uid);
    }

    /** Records the members of an epoch that is under way. */
    public void members(Set<String> members, GroupPods pods) {
        finished.update(members, pods);
    }

    public void epochBegins() {
        finished.epochBegins();
        sent.clear();
        shownReason = "";
        dueNanos = Optional.empty();
    }

    /** Returns the messages that are due while the group waits for that reason. */
    public List<AgentPush> update(
            GroupSpec spec, long endedEpoch, String reason, List<AwaitedPod> awaited, Evaluation now) {
        GroupPods pods = now.pods();
        long nowNanos = now.nowNanos();
        finished.update(Set.of(), pods);
        boolean due = dueNanos.filter(at -> nowNanos - at >= 0).isPresent();
        if (due || dueNanos.isEmpty()) {
            dueNanos = Optional.of(nowNanos + PERIOD_NANOS);
        }
        if (!due) {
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
        return changed(OperatorMessage.newBuilder().setBarrier(status).build(), pods.all());
    }

    private List<AgentPush> changed(OperatorMessage message, Collection<PodFact> pods) {
        String group = message.getBarrier().getGroup();
        Map<String, OperatorMessage> before = Map.copyOf(sent);
        sent.clear();
        List<AgentPush> pushes = new ArrayList<>();
        for (PodFact pod : pods) {
            String uid = pod.uid();
            if (agentStates.isAttached(uid)
                    && agentStates.supervisors(uid).of(group).findAny().isPresent()) {
                sent.put(uid, message);
                if (!message.equals(before.get(uid))) {
                    pushes.add(new AgentPush(uid, message));
                }
            }
        }
        return pushes;
    }
}
