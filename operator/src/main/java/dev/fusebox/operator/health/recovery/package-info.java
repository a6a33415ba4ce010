/**
 * Decides how a job recovers: whether its commands restart, a pod is replaced or moved, or the job goes back to its
 * controller. {@link dev.fusebox.operator.health.recovery.RecoveryTable} is the entry point, and the enums whose names
 * end in {@code Rule} are its rows. Everything here is pure, and no class has a field that changes.
 */
@NullMarked
package dev.fusebox.operator.health.recovery;

import org.jspecify.annotations.NullMarked;
