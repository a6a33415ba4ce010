/** Computes status, conditions and events from a group's state. They are written only when they change. */
@NullMarked
package dev.fusebox.operator.status;

import org.jspecify.annotations.NullMarked;
