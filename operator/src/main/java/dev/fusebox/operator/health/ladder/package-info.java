/** The history of a job's attempts, and the one decision about its recovery. Pure. */
@NullMarked
package dev.fusebox.operator.health.ladder;

import org.jspecify.annotations.NullMarked;
