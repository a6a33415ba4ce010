package dev.fusebox.world.cluster;

import dev.fusebox.agent.PodAgentInfo;
import dev.fusebox.agent.check.CheckAttempt;
import dev.fusebox.agent.supervisor.AsideMark;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.PersistedState;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.harness.audit.OperatorAction;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.PaceReport;
import java.nio.file.Path;
import java.util.Optional;

/** Connects an agent to its {@link SimPod}, and to the referees. */
record SimPodOfAgent(World world, SimPod pod) implements AgentPod {
    @Override
    public int host() {
        return pod.host;
    }

    @Override
    public PodAgentInfo.Pod names() {
        return new PodAgentInfo.Pod(pod.manifest.name(), pod.group.namespace, pod.node.name);
    }

    @Override
    public PersistedState state() {
        return pod.state;
    }

    @Override
    public void save(PersistedState state) {
        pod.state = state;
    }

    @Override
    public Optional<Path> files() {
        return pod.files();
    }

    @Override
    public AsideMark asideMark() {
        return pod.asideMark;
    }

    @Override
    public boolean restartsInPlace() {
        return pod.group.restartsInPlace;
    }

    @Override
    public CheckAttempt checks(SimProcess agent) {
        return (kind, timeout, ended) -> pod.group.server.ifPresent(
                replica -> agent.after(0, () -> ended.accept(CheckAttempt.Result.ofAnswer(replica.passesProbe(pod)))));
    }

    @Override
    public void onRestartExit() {
        pod.kill(true);
    }

    @Override
    public void onExit() {
        pod.endAgent(true);
    }

    @Override
    public boolean hasPathTo(Replica replica) {
        return !pod.operatorBlocked && !pod.node.isCutOff();
    }

    @Override
    public void onSent(AgentMessage message) {
        if (message.getOrderResult().getOutcome() == OrderResult.Outcome.OBEYED) {
            world.referee.onPodAction(pod, OperatorAction.Kind.RESTARTED);
        }
    }

    @Override
    public void onReceived(OperatorMessage message) {
        if (message.hasRoster()) {
            long epoch = message.getRoster().getGroupEpoch().getEpoch();
            pod.group.job.ifPresent(job -> job.referee.onRoster(epoch));
            pod.blame = message.getRoster().getBlame();
        }
    }

    @Override
    public Optional<PaceReport> pace() {
        return pod.group
                .job
                .flatMap(job -> job.pace)
                .flatMap(pace -> pod.agent().flatMap(agent -> pace.of(pod, agent)));
    }

    @Override
    public void onNotice(Notice notice) {
        world.referee.planned.onNotice(pod, notice);
        world.referee.notices.onNotice(pod, notice);
    }

    @Override
    public boolean probesTimeOut() {
        return pod.probesTimeOut;
    }

    /** Only the pods of an {@link UnattendedJob} have the supervisor's port, which tells a lost agent from a lost pod. */
    @Override
    public boolean reachesSupervisorOf(MemberId member) {
        return pod.group.workload.isPresent()
                && pod.group.job.stream()
                        .flatMap(job -> job.commands.stream())
                        .anyMatch(command -> command.pod.name.equals(member.value()) && command.isUndisturbed());
    }
}
