/** Combines the agents' verdicts, and keeps a case for each failed member. */
@NullMarked
package dev.fusebox.operator.health.suspicion;

import org.jspecify.annotations.NullMarked;
