package dev.fusebox.operator.health.job.recovery;

import java.util.Locale;
import java.util.Optional;

/**
 * One rule for the recovery of a failed job: a situation, and the action that it calls for. The rules are enum
 * constants, and form the rows of the {@link RecoveryTable}.
 *
 * @param <I> what the row looks at
 * @param <A> the action
 */
public interface Rule<I, A> {
    /** Returns the name of the enum constant. */
    String name();

    /** Returns the action if the situation is that of this row. */
    Optional<A> match(I input);

    /** Returns the row's name in the manual, in the log and in messages, such as {@code fatal exit code}. */
    default String words() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
