package dev.fusebox.operator.status;

import static java.util.Objects.requireNonNullElse;

import dev.fusebox.api.v1alpha1.PaceStatus;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.pace.Suspect;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between a job's {@link Pace} and {@code status.pace}. What this release cannot read is left out. Pure. */
public final class StoredPace {
    private static final double MICROSECONDS = 1e6;
    private static final long MAX_NUMBER = (1L << 53) - 1;
    private static final int MAX_MESSAGE = 400;

    private StoredPace() {}

    static Optional<PaceStatus> compose(Pace pace) {
        if (pace.usualSeconds().isEmpty()
                && pace.suspects().isEmpty()
                && pace.left().isEmpty()
                && pace.lostSeconds() == 0) {
            return Optional.empty();
        }
        PaceStatus status = new PaceStatus();
        status.unit = Reason.camelCase(pace.measure().unit().name());
        status.members = pace.measure().members();
        status.trains = pace.measure().trains() ? true : null;
        pace.usualSeconds().ifPresent(usual -> status.usualMicroseconds = whole(usual * MICROSECONDS));
        status.slowdown = pace.slowdown().map(StoredPace::compose).orElse(null);
        status.lostSeconds = whole(pace.lostSeconds());
        status.suspects =
                orNull(pace.suspects().stream().map(StoredPace::compose).toList());
        status.leftNodes = orNull(pace.left().stream().map(StoredPace::compose).toList());
        return Optional.of(status);
    }

    private static PaceStatus.Slowdown compose(Pace.Slowdown slowdown) {
        PaceStatus.Slowdown status = new PaceStatus.Slowdown();
        status.since = slowdown.since().toString();
        status.microseconds = whole(slowdown.seconds() * MICROSECONDS);
        status.lostSeconds = whole(slowdown.lostSeconds());
        status.resumeHash = slowdown.resumeHash();
        return status;
    }

    private static PaceStatus.Suspect compose(Suspect suspect) {
        PaceStatus.Suspect status = new PaceStatus.Suspect();
        status.pod = suspect.pod();
        status.node = suspect.node();
        status.reason = Reason.camelCase(suspect.kind().name());
        status.message = suspect.evidence()
                .substring(0, Math.min(MAX_MESSAGE, suspect.evidence().length()));
        status.slowsJob = suspect.slowsJob().orElse(null);
        return status;
    }

    private static PaceStatus.LeftNode compose(Pace.LeftNode left) {
        PaceStatus.LeftNode status = new PaceStatus.LeftNode();
        status.node = left.node();
        status.at = left.at().toString();
        return status;
    }

    private static long whole(double value) {
        return Math.clamp(Math.round(value), 0, MAX_NUMBER);
    }

    private static <T> @Nullable List<T> orNull(List<T> list) {
        return list.isEmpty() ? null : list;
    }

    /** Returns the pace that a status has stored. {@code time} reads a timestamp. */
    public static Pace read(PaceStatus stored, Function<String, Instant> time) {
        Optional<Pace.Unit> unit = named(Pace.Unit.values(), stored.unit);
        return new Pace(
                new Pace.Measure(
                        unit.orElse(Pace.Unit.COLLECTIVE),
                        requireNonNullElse(stored.members, 0),
                        Boolean.TRUE.equals(stored.trains)),
                unit.map(_ -> stored.usualMicroseconds).stream()
                        .filter(usual -> usual > 0)
                        .mapToDouble(usual -> usual / MICROSECONDS)
                        .findFirst(),
                Optional.ofNullable(stored.slowdown)
                        .filter(its -> its.since != null && its.microseconds != null)
                        .map(its -> new Pace.Slowdown(
                                time.apply(its.since),
                                its.microseconds / MICROSECONDS,
                                requireNonNullElse(its.lostSeconds, 0L),
                                requireNonNullElse(its.resumeHash, ""))),
                requireNonNullElse(stored.lostSeconds, 0L),
                Stream.ofNullable(stored.suspects)
                        .flatMap(List::stream)
                        .flatMap(its -> read(its).stream())
                        .toList(),
                Stream.ofNullable(stored.leftNodes)
                        .flatMap(List::stream)
                        .filter(its -> its.node != null && its.at != null)
                        .map(its -> new Pace.LeftNode(its.node, time.apply(its.at)))
                        .toList());
    }

    private static Optional<Suspect> read(PaceStatus.Suspect stored) {
        return named(Suspect.Kind.values(), stored.reason)
                .map(kind -> new Suspect(
                        requireNonNullElse(stored.pod, ""),
                        requireNonNullElse(stored.node, ""),
                        kind,
                        requireNonNullElse(stored.message, ""),
                        Optional.ofNullable(stored.slowsJob)));
    }

    private static <E extends Enum<E>> Optional<E> named(E[] values, @Nullable String text) {
        return Stream.of(values)
                .filter(value -> Reason.camelCase(value.name()).equals(text))
                .findFirst();
    }
}
