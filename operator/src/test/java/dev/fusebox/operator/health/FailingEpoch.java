package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.ErrorLines;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The current epoch of three pods, and the pieces of evidence that may reach its controller. */
final class FailingEpoch {
    private static final List<Integer> ALL = List.of(0, 1, 2);

    final VirtualCluster cluster;
    private final long epoch;
    private final long zeroNanos;
    private boolean burnt;
    /** The members that report the burn. */
    List<Integer> notified = ALL;

    FailingEpoch(VirtualCluster cluster) {
        this.cluster = cluster;
        this.epoch = cluster.state().epoch();
        this.zeroNanos = cluster.nowNanos;
    }

    /** A failure that began that many milliseconds before the first piece of evidence arrives. */
    static CommandFailure.Builder failure(Symptom symptom, int exitCode, int agoMilliseconds, String line) {
        return CommandFailure.newBuilder()
                .setSymptom(symptom)
                .setTraits(ErrorLines.traits(List.of(line)))
                .setAgeMilliseconds(agoMilliseconds)
                .setError(CommandError.newBuilder().setExitCode(exitCode).addLines(line));
    }

    static Consumer<FailingEpoch> reports(int member, CommandFailure.Builder failure) {
        return e -> e.cluster.controller.commandFailed(
                Objects.requireNonNull(e.cluster.pods.get(uid(member))),
                failure.clone()
                        .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(e.epoch))
                        .setAgeMilliseconds(
                                failure.getAgeMilliseconds() + (int) ((e.cluster.nowNanos - e.zeroNanos) / 1_000_000))
                        .build(),
                e.cluster.nowNanos);
    }

    /** The member's supervisor burns the fuse, and reports. */
    static Consumer<FailingEpoch> burnsAndReports(int member, CommandFailure.Builder failure) {
        return signals(member, "an exit").andThen(reports(member, failure.setBurntFuse(true)));
    }

    static Consumer<FailingEpoch> signals(int member, String detail) {
        return e -> e.burn(Cause.newBuilder()
                .setKind(Cause.Kind.SIGNAL)
                .addSubjects(uid(member))
                .setDetail(detail));
    }

    static Consumer<FailingEpoch> burnsByVerdict(int member, VerdictKind verdict) {
        return declaredFailed(member, verdict)
                .andThen(e -> e.burn(Cause.newBuilder()
                        .setKind(Cause.Kind.VERDICT)
                        .setVerdict(verdict)
                        .addSubjects(uid(member))));
    }

    static Consumer<FailingEpoch> declaredFailed(int member, VerdictKind verdict) {
        return e -> ALL.stream()
                .filter(other -> other != member)
                .forEach(other -> e.cluster.accuse(other, member, e.epoch, verdict));
    }

    static Consumer<FailingEpoch> deleted(int member) {
        return e -> e.cluster.pod(member, true, true);
    }

    /** Delivers the evidence in that order. */
    FailingEpoch after(List<Consumer<FailingEpoch>> evidence) {
        for (Consumer<FailingEpoch> piece : evidence) {
            piece.accept(this);
            cluster.run(10);
        }
        return this;
    }

    /** The cause gets the trigger that agents send with its detail. */
    private void burn(Cause.Builder cause) {
        GroupReport report = VirtualCluster.groupReport(epoch, 1, FuseState.BURNT).toBuilder()
                .setCause(ReleasedPhrases.withTrigger(cause.build()))
                .build();
        if (!burnt) {
            notified.forEach(member -> cluster.agentStates.report(uid(member), report));
        }
        burnt = true;
    }

    /** Lets the next epoch become intact, and returns its roster. */
    Roster reform() {
        ALL.forEach(member -> cluster.pod(member, true, false));
        List.of(0, 1_000, 0).forEach(cluster::run);
        ALL.forEach(member -> cluster.report(member, epoch + 1, FuseState.INTACT));
        cluster.run(0);
        return cluster.rosters(0).getLast();
    }

    IncidentStatus incident() {
        return StatusComposer.compose(cluster.state(), Optional.empty(), Instant.EPOCH)
                .incidents
                .getFirst();
    }
}
