/** Collects the facts for the ladder's decision, and follows its steps over time. */
@NullMarked
package dev.fusebox.operator.health.recovery;

import org.jspecify.annotations.NullMarked;
