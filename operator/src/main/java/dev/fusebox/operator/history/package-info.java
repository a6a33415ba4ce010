/**
 * Sums of incidents and time lost per namespace and per node, which outlive the groups. Pure.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 */
@NullMarked
package dev.fusebox.operator.history;

import org.jspecify.annotations.NullMarked;
