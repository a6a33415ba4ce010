/** When a repair may be made: pure functions of one {@link dev.fusebox.operator.rules.Situation}, without memory. */
@NullMarked
package dev.fusebox.operator.rules;

import org.jspecify.annotations.NullMarked;
