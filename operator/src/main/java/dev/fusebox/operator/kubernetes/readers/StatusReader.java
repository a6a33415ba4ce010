package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.FenceStatus;
import dev.fusebox.api.v1alpha1.FirstErrorStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.SuspectStatus;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.IncidentDetails;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.model.Vote;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.operator.status.StoredAttempts;
import dev.fusebox.operator.status.StoredPace;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads a stored status, from which a new leader continues. Absent parts get the values of a new group. Pure. */
public final class StatusReader {
    private static final Pattern HASH = Pattern.compile(".{1," + StoredFence.HASH_LENGTH + "}");

    private StatusReader() {}

    /**
     * Returns the state restored from a status.
     *
     * @param nowNanos monotonic; the age of each case restarts from here
     */
    public static RestoredStatus stored(Optional<FailureGroupStatus> status, long nowNanos) {
        return new RestoredStatus(
                life(status),
                incidents(status),
                cases(status, nowNanos),
                status.map(TimeLostReader::timeLost).orElse(TimeLost.NONE),
                status.map(s -> s.step).isPresent(),
                status.map(s -> s.fence).filter(fence -> fence.pods != null).map(StatusReader::fence),
                status.map(s -> s.recovery)
                        .map(stored -> StoredAttempts.read(stored, StatusReader::instant))
                        .orElse(Attempts.EMPTY),
                StatusComposer.isDegraded(status),
                status.filter(StatusComposer::tellsOfOldAgents).isPresent(),
                status.map(s -> s.type).flatMap(GroupType::named),
                status.map(s -> s.pace)
                        .map(stored -> StoredPace.read(stored, StatusReader::instant))
                        .orElse(Pace.UNKNOWN));
    }

    private static StoredFence fence(FenceStatus stored) {
        return new StoredFence(
                number(stored.epoch),
                HASH.matcher(stored.pods).results().map(MatchResult::group).collect(Collectors.toSet()),
                number(stored.milliseconds),
                number(stored.gracePeriodSeconds),
                number(stored.hardLeaseMilliseconds),
                Objects.requireNonNullElse(stored.witnessNodes, List.of()));
    }

    /** Returns the epoch and fuse. */
    public static EpochState life(Optional<FailureGroupStatus> status) {
        Fuse fuse = status.map(s -> s.fuse)
                .map(f -> SpecReader.named(Fuse.class, f))
                .orElse(Fuse.NONE);
        return new EpochState(epoch(status), fuse);
    }

    private static long epoch(Optional<FailureGroupStatus> status) {
        return status.map(s -> s.epoch).orElse(0L);
    }

    private static List<Case> cases(Optional<FailureGroupStatus> status, long nowNanos) {
        return status.map(s -> s.suspects).orElse(List.of()).stream()
                .map(s -> openCase(s, epoch(status), nowNanos))
                .toList();
    }

    /** Restores a case.  */
    private static Case openCase(SuspectStatus suspect, long currentEpoch, long nowNanos) {
        List<Vote> voters = suspect.voters == null
                ? List.of()
                : suspect.voters.stream().map(StatusReader::vote).toList();
        return new Case(
                suspect.podUID,
                text(suspect.podName),
                text(suspect.nodeName),
                text(suspect.verdict),
                number(suspect.votes),
                number(suspect.observers),
                number(suspect.phiMilliAtVerdict),
                suspect.epoch == null ? currentEpoch : suspect.epoch,
                nowNanos,
                instant(text(suspect.since)),
                voters.isEmpty(),
                voters);
    }

    /** Restores a vote. Only votes that count are stored. */
    private static Vote vote(SuspectStatus.Voter written) {
        return new Vote(text(written.podUID), text(written.nodeName), text(written.zone), true);
    }

    private static List<Incident> incidents(Optional<FailureGroupStatus> status) {
        return status.map(s -> s.incidents).orElse(List.of()).stream()
                .filter(i -> i.epoch != null)
                .limit(1)
                .map(i -> new Incident(
                        i.epoch,
                        text(i.cause),
                        ReleasedPhrases.ofStatus(text(i.cause), i.podUIDs == null ? List.of() : i.podUIDs),
                        number(i.notifiedMembers),
                        Optional.ofNullable(i.detectionMilliseconds),
                        instant(text(i.at)),
                        Boolean.TRUE.equals(i.replacingPods),
                        Optional.ofNullable(i.firstError).map(first -> firstError(i.epoch, first)),
                        false,
                        details(i),
                        ""))
                .toList();
    }

    private static Optional<IncidentDetails> details(IncidentStatus stored) {
        if (stored.timeline == null) {
            return Optional.empty();
        }
        List<IncidentStatus.Member> members = stored.members == null ? List.of() : stored.members;
        return Optional.of(new IncidentDetails(
                text(stored.how),
                members.stream()
                        .map(m -> new IncidentDetails.Member(text(m.name), text(m.node)))
                        .toList(),
                stored.votes == null
                        ? List.of()
                        : stored.votes.stream().map(StatusReader::vote).toList(),
                stored.timeline.stream()
                        .map(p -> new IncidentDetails.Point(text(p.event), number(p.milliseconds)))
                        .toList(),
                Optional.ofNullable(stored.lastStep),
                Optional.ofNullable(stored.resumedStep)));
    }

    private static IncidentDetails.Vote vote(IncidentStatus.Vote stored) {
        IncidentDetails.Member observer = new IncidentDetails.Member(text(stored.observer), text(stored.node));
        return new IncidentDetails.Vote(text(stored.member), observer, number(stored.phiMilli));
    }

    private static FirstError firstError(long epoch, FirstErrorStatus stored) {
        CommandError.Builder error = CommandError.newBuilder()
                .setExitCode(number(stored.exitCode))
                .addAllLines(text(stored.errorLines).lines().toList());
        Optional.ofNullable(stored.step).ifPresent(error::setStep);
        return FirstError.newBuilder()
                .setEpoch(epoch)
                .setPodName(text(stored.pod))
                .setError(error)
                .setRepeats(number(stored.repeats))
                .setGivenUp(Boolean.TRUE.equals(stored.givenUp))
                .build();
    }

    private static String text(@Nullable String value) {
        return value == null ? "" : value;
    }

    /** Returns the value, or 0 if it is absent. */
    public static int number(@Nullable Integer value) {
        return value == null ? 0 : value;
    }

    /** Returns the value, or 0 if it is absent. */
    public static long number(@Nullable Long value) {
        return value == null ? 0 : value;
    }

    /** Parses a stored time. */
    public static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException damaged) {
            return Instant.EPOCH;
        }
    }
}
