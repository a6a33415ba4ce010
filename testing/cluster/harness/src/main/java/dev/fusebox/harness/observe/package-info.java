/**
 * Observes a cluster from outside: the applications' logs, the group's status, and metrics. All times are {@code
 * System.nanoTime()}. On the embedded cluster all processes share that clock, so times compare directly.
 */
@NullMarked
package dev.fusebox.harness.observe;

import org.jspecify.annotations.NullMarked;
