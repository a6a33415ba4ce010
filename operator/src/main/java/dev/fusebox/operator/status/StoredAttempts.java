package dev.fusebox.operator.status;

import static java.util.Objects.requireNonNullElse;

import dev.fusebox.api.v1alpha1.RecoveryStatus;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.job.recovery.Rung;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts between a job's {@link Attempts} and {@code status.recovery}. Pure. */
public final class StoredAttempts {
    private StoredAttempts() {}

    static Optional<RecoveryStatus> compose(Attempts attempts) {
        if (attempts.equals(Attempts.EMPTY)) {
            return Optional.empty();
        }
        RecoveryStatus status = new RecoveryStatus();
        status.owners = String.join(" ", attempts.owners());
        status.attempts =
                attempts.entries().stream().map(StoredAttempts::compose).toList();
        status.waitedMinutes = attempts.tries().waitedMinutes();
        status.handOvers = attempts.tries().handOvers();
        status.renewed = attempts.tries().renewed();
        return Optional.of(status);
    }

    private static RecoveryStatus.Attempt compose(Attempts.Entry entry) {
        Attempt attempt = entry.attempt();
        RecoveryStatus.Attempt status = new RecoveryStatus.Attempt();
        status.epoch = attempt.epoch();
        status.at = attempt.at().toString();
        status.end = Reason.camelCase(attempt.end().name());
        status.seconds = attempt.run().seconds();
        status.step = attempt.run().step().orElse(null);
        status.newStage = attempt.run().newStage() ? true : null;
        status.highestStep = entry.highestStep().orElse(null);
        status.streak = entry.streak();
        status.next = entry.next().map(rung -> Reason.camelCase(rung.name())).orElse(null);
        if (attempt.isFailure()) {
            status.error = Integer.toUnsignedLong(attempt.failure().fingerprint());
            status.exitCode = attempt.failure().exitCode();
            status.repeats = attempt.failure().repeats().orElse(null);
        }
        attempt.suspect().ifPresent(suspect -> {
            status.pod = suspect.pod();
            status.rank = suspect.rank();
            status.node = suspect.node();
        });
        return status;
    }

    /** Reads the field. An end that this release does not know counts as an interruption, which calls for no remedy. */
    public static Attempts read(RecoveryStatus status, Function<String, Instant> times) {
        return new Attempts(
                Stream.of(requireNonNullElse(status.owners, "").split(" "))
                        .filter(uid -> !uid.isEmpty())
                        .toList(),
                Stream.ofNullable(status.attempts)
                        .flatMap(List::stream)
                        .map(attempt -> read(attempt, times))
                        .toList(),
                new Attempts.Tries(
                        requireNonNullElse(status.waitedMinutes, 0),
                        requireNonNullElse(status.handOvers, 0),
                        Boolean.TRUE.equals(status.renewed)));
    }

    private static Attempts.Entry read(RecoveryStatus.Attempt status, Function<String, Instant> times) {
        Attempt attempt = new Attempt(
                requireNonNullElse(status.epoch, 0L),
                times.apply(requireNonNullElse(status.at, "")),
                named(Attempt.End.class, status.end).orElse(Attempt.End.INTERRUPTED),
                new Attempt.Run(
                        requireNonNullElse(status.seconds, 0L),
                        Optional.ofNullable(status.step),
                        Boolean.TRUE.equals(status.newStage)),
                new Attempt.Failure(
                        requireNonNullElse(status.error, 0L).intValue(),
                        requireNonNullElse(status.exitCode, 0),
                        Optional.ofNullable(status.repeats)),
                Optional.ofNullable(status.pod)
                        .map(pod -> new Attempt.Suspect(
                                pod, requireNonNullElse(status.rank, ""), requireNonNullElse(status.node, ""))));
        return new Attempts.Entry(
                attempt,
                requireNonNullElse(status.streak, 0),
                Optional.ofNullable(status.highestStep),
                named(Rung.class, status.next));
    }

    private static <E extends Enum<E>> Optional<E> named(Class<E> type, @Nullable String name) {
        return Stream.of(type.getEnumConstants())
                .filter(value -> Reason.camelCase(value.name()).equals(name))
                .findFirst();
    }
}
