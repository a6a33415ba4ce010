/**
 * When a repair may be made: pure functions of one {@link dev.fusebox.operator.rules.Situation}, without memory.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 */
@NullMarked
package dev.fusebox.operator.rules;

import org.jspecify.annotations.NullMarked;
