package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeRecord;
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

    /**
     * Returns a note for each lost pod that has been evicted, and for each refused one. A deletion by force gives the
     * pod a new time of deletion, so it would count the pod twice.
     */
    static Stream<Actions.NodeNote> of(List<Replacement> lost, RefusedPods refused) {
        Stream<Actions.NodeNote> evicted = lost.stream()
                .filter(one -> one.removal().isConfirmed())
                .filter(one -> !one.pod().command().isDeletedByForce())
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

    /**
     * Returns a note for each node that was left before a pod of this long run came to it. A pod that was there before
     * proves nothing, because it has other devices than the one that failed.
     */
    static Stream<Actions.NodeNote> ofLongRun(Observation seen) {
        return seen.livePods().stream()
                .filter(pod -> seen.epoch().members().contains(pod.uid()))
                .filter(pod -> seen.nodes()
                        .named(pod.node())
                        .flatMap(node -> node.record().leftAndUnproved())
                        .flatMap(left -> pod.scheduling().createdAt().filter(left.at()::isBefore))
                        .isPresent())
                .map(pod -> new Actions.NodeNote(
                        pod.node(), seen.wall().truncatedTo(ChronoUnit.MINUTES), NodeRecord.What.WORKED));
    }

    /**
     * Returns a note for each node on which the job was slower, and for each such node whose links are sound again. A
     * slow node works, so work proves nothing there. Each is given once.
     */
    static Stream<Actions.NodeNote> ofPace(Observation seen) {
        Stream<String> mended = seen.departures().sound().stream()
                .filter(name -> seen.nodes()
                        .named(name)
                        .filter(node -> node.record().slow().isPresent()
                                && !seen.spec().remediation().namesFaultOf(node))
                        .isPresent());
        return Stream.concat(
                seen.departures().slow().stream()
                        .map(node -> new Actions.NodeNote(node, seen.wall(), NodeRecord.What.SLOW)),
                mended.map(node -> new Actions.NodeNote(node, seen.wall(), NodeRecord.What.SOUND_LINKS)));
    }
}
