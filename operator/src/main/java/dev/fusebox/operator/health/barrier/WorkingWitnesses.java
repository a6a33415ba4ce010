package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ReceivedBurn;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the members of one epoch that every other member must still hear, because they have never left. Once such a
 * member has burnt its fuse or dropped a pod, the fuse of that pod burns too. Not thread-safe.
 */
final class WorkingWitnesses {
    private final GroupEpoch epoch;
    private final AgentStates agentStates;

    /** The first members, and those that have run a command. Any other may be unknown to a pod that is cut off. */
    private final Set<String> known = new HashSet<>();

    private final Set<String> finished = new HashSet<>();
    private final Set<String> burnt = new HashSet<>();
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
        if (!known.contains(uid) || finished.contains(uid)) {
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

    /** A released agent does not say. But this leader has seen it work, or no member that has left burns like that. */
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

    /** Returns whether the pod has had a rank in the epoch. */
    boolean knows(String uid) {
        return known.contains(uid);
    }

    /** Returns whether such a member is attached, in an epoch that goes on. */
    boolean anyIsPresent() {
        return !present.isEmpty();
    }

    /** Returns whether such a member has turned away from the pod of a command whose epoch is over. */
    boolean haveTurnedFrom(Command command) {
        long overNanos = command.overNanos.orElseThrow();
        return command.epoch == epoch()
                && (burnt.stream().anyMatch(command.stayed::contains)
                        || present.stream()
                                .filter(command.stayed::contains)
                                .flatMap(uid -> agentStates.connection(uid).stream())
                                .anyMatch(stream -> stream.lastMessageNanos() >= overNanos));
    }
}
