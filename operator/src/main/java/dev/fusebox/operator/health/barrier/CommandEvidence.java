package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.SupervisorReport;

/** What the supervisors and kubelets of one group say of the starts and ends of their commands. Pure. */
record CommandEvidence(String group, AgentStates agentStates) {
    Supervisor supervisor(PodFact pod) {
        return agentStates.supervisors(pod.uid()).state(pod, group);
    }

    boolean hasSupervisor(PodFact pod) {
        return agentStates.supervisors(pod.uid()).of(group).findAny().isPresent();
    }

    /** Returns whether the pod's agent has never reached this leader. */
    boolean isUnheard(PodFact pod) {
        return agentStates.connection(pod.uid()).isEmpty();
    }

    boolean runsUnheard(PodFact pod) {
        return pod.command().supervised() && pod.command().running() && isUnheard(pod);
    }

    boolean mayStartCommand(PodFact pod) {
        return switch (supervisor(pod)) {
            case RUNNING, PAUSED, WAITING -> true;
            case EXPECTED -> pod.command().running();
            case NONE, ENDED -> false;
        };
    }

    /** Returns whether the pod's supervisors wait, and will start no command without the epoch's hard lease. */
    boolean waitsForItsLease(PodFact pod) {
        return supervisor(pod) == Supervisor.WAITING
                && agentStates.isAttached(pod.uid())
                && agentStates
                        .supervisors(pod.uid())
                        .of(group)
                        .noneMatch(report -> report.getOnJoin() == SupervisorReport.OnJoin.UNSTATED);
    }

    /** Only supervisor and kubelet can prove an end. The phase proves none, because the pod collector sets it too. */
    boolean hasEnded(Command command) {
        PodFact pod = command.pod;
        Supervisor supervisor = supervisor(pod);
        boolean idle = supervisor == Supervisor.WAITING || supervisor == Supervisor.PAUSED;
        boolean staysDown = pod.finished() && pod.containers().mayFinish();
        return supervisor == Supervisor.ENDED
                || (supervisor == Supervisor.NONE && !isUnheard(pod))
                || (idle && agentStates.burnt(pod.uid(), group, command.epoch))
                || (pod.command().terminated() && (command.containerRan || staysDown));
    }
}
