/**
 * Explains why an epoch, which is one attempt of a group of pods to run, has ended, and records how the job recovered.
 * The end of an epoch is called a burn, and its record in the FailureGroup's status is an incident. The package also
 * sums the time that failures have cost. Start at {@code Explanation}.
 */
@NullMarked
package dev.fusebox.operator.health.incident;

import org.jspecify.annotations.NullMarked;
