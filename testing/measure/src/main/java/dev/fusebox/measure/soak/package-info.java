/**
 * The ordinary life of a cluster, and a judge of what the operator does in it. People and machines do what they do every day; each request
 * of the operator that changes something is measured by rules that a careful person would keep.
 */
@NullMarked
package dev.fusebox.measure.soak;

import org.jspecify.annotations.NullMarked;
