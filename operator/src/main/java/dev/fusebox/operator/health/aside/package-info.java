/** Decides when Fusebox leaves the commands that a label wraps to their controller. Start at {@code WrappedCommands}. */
@NullMarked
package dev.fusebox.operator.health.aside;

import org.jspecify.annotations.NullMarked;
