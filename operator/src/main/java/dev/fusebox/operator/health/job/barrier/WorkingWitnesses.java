package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds proof that an unreachable pod will stop its part of a job, although the operator cannot tell it to. Silence
 * alone is no proof, because pods that are cut off together still hear each other and go on working.
 *
 * <p>A pod ends its part in the epoch, and with it its command, when another member falls silent without having
 * announced that it leaves. So the proof comes from a witness: a member that has never left the epoch. Once a witness
 * reports that it has burnt the epoch or dropped a pod, that pod either learns of it or stops hearing the witness, and
 * ends its command in both cases. One instance serves one epoch; see docs/develop/fence.md, "The witness". Not
 * thread-safe.
 */
final class WorkingWitnesses {
    private final GroupEpoch epoch;
    private final AgentStates agentStates;

    /**
     * The members that all others know: those of the epoch's first member list, and those that have run a command in
     * it. A pod that is cut off may never have learnt of any other member, and so would not miss it.
     */
    private final Set<String> known = new HashSet<>();

    /**
     * The members whose work was done before the epoch ended. They are no witnesses, because their silence is expected.
     */
    private final Set<String> finished = new HashSet<>();
    /** The witnesses that have reported the end of the epoch. */
    private final Set<String> burnt = new HashSet<>();
    /** The witnesses that are still in the epoch, and connected to the operator. */
    private final Set<String> present = new HashSet<>();

    WorkingWitnesses(String group, long number, AgentStates agentStates) {
        this.epoch = GroupEpoch.newBuilder().setGroup(group).setEpoch(number).build();
        this.agentStates = agentStates;
    }

    long epoch() {
        return epoch.getEpoch();
    }

    void update(FenceInput input) {
        Set<String> pods = input.now().byUid().keySet();
        Stream.of(known, finished).forEach(uids -> uids.retainAll(pods));
        present.clear();
        input.now().pods().all().forEach(pod -> update(pod, input.epoch()));
    }

    private void update(PodFact pod, FenceInput.Epoch current) {
        String uid = pod.uid();
        Optional<ReceivedBurn> burn = agentStates.burn(uid, epoch);
        Optional<GroupReport> report = agentStates.report(uid, epoch.getGroup(), epoch());
        boolean member = current.members().contains(uid);
        // Revision 1 of the member list is the first one, so an agent that reports it has been a member from the start.
        if (!known.contains(uid)
                && report.isPresent()
                && ((member && !current.hasJoinedLate().test(uid))
                        || report.get().getRevision() == 1
                        || hasRun(uid))) {
            known.add(uid);
        }
        if (burn.isEmpty() && report.isPresent() && agentStates.hasFinished(pod, epoch.getGroup())) {
            finished.add(uid);
        }
        if (!isWitness(uid)) {
            return;
        }
        if (burn.filter(its -> tookPart(uid, its)).isPresent()) {
            burnt.add(uid);
        } else if (member && burn.isEmpty() && agentStates.isAttached(uid)) {
            present.add(uid);
        }
    }

    private boolean hasRun(String uid) {
        return agentStates.supervisors(uid).of(epoch.getGroup()).anyMatch(report -> report.getEpoch() == epoch());
    }

    /**
     * Returns whether the member had never left the epoch when it reported the burn. When the report does not say, as
     * after a restart of its agent, one of three signs is enough. The agent was connected to this leader of the operator
     * at the burn, which has therefore seen it take part. Or the burn's cause is the member's own isolation, or a peer
     * that several members found unreachable; a member that has left reports neither. Or the member's command of this
     * epoch still runs.
     */
    private boolean tookPart(String uid, ReceivedBurn burn) {
        GroupReport report = burn.report();
        if (report.hasTookPart()) {
            return report.getTookPart();
        }
        return !burn.inHello()
                || burn.isByIsolationOf(uid)
                || (report.getCause().getVerdict() == VerdictKind.UNREACHABLE
                        && !report.getCause().getUncorroborated())
                || (agentStates.supervisors(uid).isRunning(epoch.getGroup()) && hasRun(uid));
    }

    /** Returns whether the pod was in the epoch's first member list, or has run a command in the epoch. */
    boolean knows(String uid) {
        return known.contains(uid);
    }

    /** Returns whether all other pods expect to keep hearing this one. */
    boolean isWitness(String uid) {
        return known.contains(uid) && !finished.contains(uid);
    }

    /** Returns whether a witness is connected to the operator, and still in the epoch. */
    boolean anyIsPresent() {
        return !present.isEmpty();
    }

    /**
     * Returns whether a witness has ended the epoch, or has been in contact with the operator since the command's pod
     * was dropped from it. Only a witness counts whose heartbeats that pod still expected, because the pod would not
     * miss any other. Call this only once the epoch has ended, or has dropped the pod.
     */
    boolean anyHasExcluded(Command command) {
        long fenceStartNanos = command.fenceStartNanos.orElseThrow();
        return command.epoch == epoch()
                && (burnt.stream().anyMatch(command.possibleWitnesses::contains)
                        || present.stream()
                                .filter(command.possibleWitnesses::contains)
                                .flatMap(uid -> agentStates.connection(uid).stream())
                                .anyMatch(stream -> stream.lastMessageNanos() >= fenceStartNanos));
    }
}
