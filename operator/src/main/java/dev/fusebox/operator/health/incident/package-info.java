/** Explains why an epoch ended, and follows the recovery. Start at {@code Explanation}. */
@NullMarked
package dev.fusebox.operator.health.incident;

import org.jspecify.annotations.NullMarked;
