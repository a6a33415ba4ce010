/**
 * Computes status, conditions and events from a group's state. They are written only when they change.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 */
@NullMarked
package dev.fusebox.operator.status;

import org.jspecify.annotations.NullMarked;
