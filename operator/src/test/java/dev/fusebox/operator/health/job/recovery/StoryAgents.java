package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.Vote;
import java.util.List;
import java.util.Optional;

/** What the operator would know of the agents and the commands in a story's pods. */
record StoryAgents(StoryJob job) implements Agents, Fence {
    @Override
    public ReportedSupervisors supervisors(PodFact pod) {
        return of(pod).reports(job.userLimit);
    }

    @Override
    public boolean anyIsOld() {
        return job.pods.values().stream().anyMatch(pod -> pod.oldAgent);
    }

    @Override
    public boolean hasConnected(PodFact pod) {
        return of(pod).connected;
    }

    @Override
    public boolean isAttached(PodFact pod) {
        return of(pod).attached;
    }

    @Override
    public boolean isHeard(PodFact pod) {
        return of(pod).attached && !of(pod).reportsLate;
    }

    @Override
    public boolean isInEpoch(PodFact pod) {
        return of(pod).agentEpoch == job.epoch;
    }

    @Override
    public boolean holdsServerOut(PodFact pod) {
        return of(pod).heldOut;
    }

    @Override
    public boolean isOutOfReach(PodFact pod) {
        return pod.running() && !(of(pod).attached && of(pod).answersPeers);
    }

    @Override
    public Optional<Boolean> isReachedBy(List<String> peers, PodFact pod) {
        return peers.stream()
                .map(peer -> job.pod(peer).answersPeers && of(pod).answersPeers)
                .reduce(Boolean::logicalOr);
    }

    @Override
    public Optional<Long> lastHeardNanos(List<String> peers, PodFact pod) {
        return of(pod).lastHeardNanos;
    }

    @Override
    public Verdicts verdicts() {
        List<Case> cases = job.accusers.entrySet().stream()
                .map(open -> new Case(
                        open.getKey(),
                        open.getKey(),
                        "",
                        "Unreachable",
                        0,
                        0,
                        0,
                        job.epoch,
                        0,
                        job.wall(),
                        false,
                        open.getValue().stream()
                                .map(voter -> new Vote(voter, "", "", true))
                                .toList()))
                .toList();
        boolean intact = job.fuse == Fuse.INTACT;
        return new Verdicts(
                intact
                        && cases.isEmpty()
                        && job.pods.values().stream().allMatch(pod -> pod.attached && pod.answersPeers),
                PodUids.uids(job.members, uid -> intact && !job.accusers.containsKey(uid)),
                cases,
                job.accusers.keySet(),
                job.lastBurn);
    }

    @Override
    public long mayRunUntilNanos(String uid) {
        return job.pod(uid).mayRunUntilNanos;
    }

    @Override
    public boolean hasWitness(String uid) {
        return job.hasWitness;
    }

    @Override
    public boolean mayRunAside(PodFact pod) {
        return mayStartAlone(pod);
    }

    @Override
    public boolean mayStartAlone(PodFact pod) {
        return pod.command().wrapped().filter(WrappedCommand::startsAlone).isPresent() && !hasConnected(pod);
    }

    @Override
    public boolean coversForcedDeletion(String uid) {
        return job.fenceIsStored;
    }

    @Override
    public boolean mayHaveStarted(String uid) {
        throw new AssertionError("the table does not ask this");
    }

    @Override
    public long onDeadNodeUntilNanos(PodFact pod, Silence silence) {
        throw new AssertionError("the table does not ask this");
    }

    /** The agent of a pod that is gone is forgotten. */
    private StoryPod of(PodFact pod) {
        return job.pods.getOrDefault(pod.uid(), new StoryPod(pod.name(), pod.node()));
    }
}
