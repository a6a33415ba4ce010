package dev.fusebox.operator.health.job.tracking;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.incident.IncidentTracker;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.input.ReportedSupervisors;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.operator.health.job.recovery.Agents;
import dev.fusebox.proto.v1.GroupReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Gives the rules for a job's recovery their view of the job's agents: which are connected to the operator, and which
 * can reach each other. It answers from the agents' latest reports, at one monotonic time.
 *
 * @param epoch the job's current epoch, with the agents' reports
 * @param incidents the failures that have ended the job's epochs
 * @param lastVerdicts which pods the agents had declared failed at the group's last evaluation
 */
record ObservedAgents(
        CurrentEpoch epoch, boolean anyIsOld, IncidentTracker incidents, Supplier<Verdicts> lastVerdicts, long nowNanos)
        implements Agents {

    @Override
    public ReportedSupervisors supervisors(PodFact pod) {
        return states().supervisors(pod.uid());
    }

    @Override
    public boolean hasConnected(PodFact pod) {
        return states().connection(pod.uid()).isPresent();
    }

    @Override
    public boolean isAttached(PodFact pod) {
        return states().isAttached(pod.uid());
    }

    @Override
    public boolean isHeard(PodFact pod) {
        return states().connection(pod.uid())
                .filter(stream -> stream.isHeardAt(nowNanos))
                .isPresent();
    }

    @Override
    public boolean isInEpoch(PodFact pod) {
        return states().epochOf(pod.uid(), epoch.spec().key()) == epoch.number();
    }

    @Override
    public boolean holdsServerOut(PodFact pod) {
        return states().report(pod.uid(), epoch.spec().key())
                .filter(GroupReport::getHeldOut)
                .isPresent();
    }

    @Override
    public boolean isOutOfReach(PodFact pod) {
        return epoch.isOutOfReach(pod, nowNanos);
    }

    @Override
    public Optional<Boolean> isReachedBy(List<String> peers, PodFact pod) {
        return new ProbeJudge(states(), nowNanos).reaches(peers, pod.uid());
    }

    @Override
    public Optional<Long> lastHeardNanos(List<String> peers, PodFact pod) {
        ProbeJudge judge = new ProbeJudge(states(), nowNanos);
        return incidents.burnAbout(pod.uid()).stream()
                .flatMap(burnt -> peers.stream().flatMap(peer -> states().burn(peer, burnt).stream()))
                .filter(burn -> burn.report().hasLostContact()
                        && burn.report().getCause().getSubjectsList().contains(pod.uid()))
                .flatMap(burn -> burn
                        .notifiedNanos()
                        .filter(judge::isFresh)
                        .flatMap(at -> ReportedValues.before(
                                at, burn.report().getLostContact().getSilentMilliseconds()))
                        .stream())
                .max(Long::compare);
    }

    @Override
    public Verdicts verdicts() {
        return lastVerdicts.get();
    }

    private AgentStates states() {
        return epoch.reports().agentStates();
    }
}
