package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds up a job's next epoch until all its pods can start together, so that all its processes load the same checkpoint
 * and none meets a process of the last epoch.
 *
 * <p>Each supervisor starts the job's command once per epoch. The barrier opens when the supervisor of each future
 * member waits for the epoch, and no command of an earlier epoch can still run. Pods without a supervisor pass at once.
 * The barrier needs only the pods and the reports of their agents, so a new leader of the operator can continue it. Not
 * thread-safe; time is an argument.
 */
public final class CommandBarrier {
    /**
     * How long the barrier waits for a supervisor that does not ask for an epoch. After this time the other pods go on
     * if they are enough, because the pod's image may never arrive, or its script may never call {@code fusebox-run}.
     */
    private static final long SUPERVISOR_START_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final String group;
    private final AgentStates agentStates;
    private final CommandDeadlines deadlines;
    /** By pod UID, since when the barrier has waited for the pod's supervisor to ask for an epoch. */
    private final Map<String, Long> expectedSinceNanos = new HashMap<>();

    private long nowNanos;

    public CommandBarrier(String group, AgentStates agentStates, CommandDeadlines deadlines) {
        this.group = group;
        this.agentStates = agentStates;
        this.deadlines = deadlines;
    }

    /** Returns the object that says until when each pod's old command may still run. */
    public Fence fence() {
        return deadlines;
    }

    /**
     * Records since when each absent supervisor has been awaited. Call once per evaluation of the group, before the
     * queries.
     */
    public void update(Evaluation now) {
        nowNanos = now.nowNanos();
        Set<String> expected =
                PodUids.uids(now.pods().all().stream().filter(this::isExpected).toList());
        expectedSinceNanos.keySet().retainAll(expected);
        expected.forEach(uid -> expectedSinceNanos.putIfAbsent(uid, nowNanos));
    }

    /** Returns the longest {@code --grace}, the time from SIGTERM to SIGKILL, that these pods' supervisors report. */
    public int longestGraceMilliseconds(Collection<PodFact> members) {
        return members.stream()
                .flatMap(pod -> agentStates.supervisors(pod.uid()).of(group))
                .mapToInt(SupervisorReport::getGraceMilliseconds)
                .max()
                .orElse(0);
    }

    /**
     * Returns whether the pod may be a member of the next epoch. It may not while its old command runs, or while its
     * supervisor has yet to ask for an epoch. When the supervisor has not reported within
     * {@link #SUPERVISOR_START_NANOS} although its container runs, the pod is admitted like one without a supervisor,
     * because its script may never call {@code fusebox-run}. A supervisor that reports a pause, as in a back-off, keeps
     * its pod out for the whole pause.
     */
    public boolean admits(PodFact pod) {
        if (isExpected(pod)) {
            return isOverdue(pod) && pod.command().running() && supervisor(pod) != Supervisor.PAUSED;
        }
        return supervisor(pod) != Supervisor.RUNNING;
    }

    /** Returns whether any of these members has lost its supervisor since it was admitted, as when its pod restarts. */
    public boolean expectsAnyOf(List<String> members, GroupPods pods) {
        return members.stream()
                .flatMap(uid -> Stream.ofNullable(pods.byUid().get(uid)))
                .anyMatch(pod -> isExpected(pod) && !admits(pod));
    }

    /** Returns the pods whose commands may still run, except those whose supervisors are known to wait for an epoch. */
    public List<AwaitedPod> unended(GroupPods pods) {
        return deadlines.awaited(PodUids.uids(pods.candidates().stream()
                .filter(pod -> isWaiting(pod) && agentStates.isAttached(pod.uid()))
                .toList()));
    }

    /** Returns whether the pod's supervisor waits for an epoch. */
    public boolean isWaiting(PodFact pod) {
        return supervisor(pod) == Supervisor.WAITING;
    }

    /**
     * Returns the pods that the next epoch waits for.
     *
     * @param eligible the pods that could be members, because their agents are connected and report no failure
     */
    public List<AwaitedPod> awaited(List<PodFact> eligible, int minMembers) {
        List<PodFact> admitted = eligible.stream().filter(this::admits).toList();
        List<AwaitedPod> awaited = new ArrayList<>(deadlines.awaited(PodUids.uids(admitted)));
        Set<String> named = awaited.stream().map(AwaitedPod::name).collect(Collectors.toCollection(HashSet::new));
        for (PodFact pod : eligible) {
            // When a pod's supervisor has had its time to start, the pod holds up the epoch only if the group has too
            // few members without it.
            boolean holdsUp = isExpected(pod) && !admits(pod) && (!isOverdue(pod) || admitted.size() < minMembers);
            if (holdsUp && named.add(pod.name())) {
                awaited.add(new AwaitedPod(pod.name(), whyNotWaiting(pod)));
            }
        }

        return awaited;
    }

    private AwaitedPod.Reason whyNotWaiting(PodFact pod) {
        if (supervisor(pod) == Supervisor.PAUSED) {
            return AwaitedPod.Reason.PAUSED;
        }
        return pod.command().running() ? AwaitedPod.Reason.NOT_REPORTED : AwaitedPod.Reason.NOT_STARTED;
    }

    /** Returns whether a supervisor of the pod will ask for an epoch, although none does now and no command runs. */
    private boolean isExpected(PodFact pod) {
        return switch (supervisor(pod)) {
            case EXPECTED, PAUSED -> true;
            case ENDED -> pod.command().supervised();
            case RUNNING, WAITING, NONE -> false;
        };
    }

    private boolean isOverdue(PodFact pod) {
        return nowNanos - expectedSinceNanos.getOrDefault(pod.uid(), nowNanos) >= SUPERVISOR_START_NANOS;
    }

    private Supervisor supervisor(PodFact pod) {
        return agentStates.supervisors(pod.uid()).state(pod, group);
    }
}
