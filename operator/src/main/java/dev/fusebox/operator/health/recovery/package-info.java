/**
 * Decides how a failed job recovers: whether its commands restart in their containers, a pod is replaced or moved to
 * another node, or the commands exit so that the workload's own controller acts.
 * {@link dev.fusebox.operator.health.recovery.RecoveryTable} is the entry point, and the enums whose names end in
 * {@code Rule} are the rows of that table of rules. Everything here is pure, and no class has a field that changes.
 */
@NullMarked
package dev.fusebox.operator.health.recovery;

import org.jspecify.annotations.NullMarked;
