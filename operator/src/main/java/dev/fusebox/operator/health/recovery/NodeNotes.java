package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.NodeRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says what a job has seen of its nodes, for the {@linkplain NodeRecord records} that all jobs share. The same note is
 * given at each decision while its cause is current, and is written once.
 */
final class NodeNotes {
    private NodeNotes() {}

    /** Returns a note for each node that the failure points to. */
    static Stream<Actions.NodeNote> of(JobFailure failure, NodeRecord.What what) {
        return failure.suspects().stream()
                .map(Site::pod)
                .filter(pod -> !pod.excluded())
                .map(pod -> new Actions.NodeNote(pod.node(), failure.attempt().at(), what));
    }

    /** Returns a note for each lost pod that has been evicted, and for each refused one. */
    static Stream<Actions.NodeNote> of(List<Replacement> lost, RefusedPods refused) {
        Stream<Actions.NodeNote> evicted = lost.stream()
                .filter(one -> one.removal().isConfirmed())
                .flatMap(one -> one.pod().command().deletion().stream()
                        .map(deletion -> new Actions.NodeNote(
                                one.pod().node(),
                                deletion.deadline().minusSeconds(deletion.graceSeconds()),
                                NodeRecord.What.LOST_POD)));
        return Stream.concat(
                evicted,
                refused.pods().stream()
                        .filter(pod -> !pod.excluded())
                        .map(pod -> new Actions.NodeNote(
                                pod.node(), RefusedPods.refusedAt(pod), NodeRecord.What.REFUSED_POD)));
    }

    /** Returns a note for each node that was left before this long run of the job began. */
    static Stream<Actions.NodeNote> ofLongRun(Observation seen) {
        Instant before = seen.wall().minusSeconds(Attempts.LONG_RUN_SECONDS);
        return seen.livePods().stream()
                .filter(pod -> seen.epoch().members().contains(pod.uid()))
                .flatMap(pod -> seen.nodes().named(pod.node()).stream())
                .filter(node -> node.record()
                        .leftAndUnproved()
                        .filter(left -> left.at().isBefore(before))
                        .isPresent())
                .map(node -> new Actions.NodeNote(
                        node.name(), seen.wall().truncatedTo(ChronoUnit.MINUTES), NodeRecord.What.WORKED));
    }
}
