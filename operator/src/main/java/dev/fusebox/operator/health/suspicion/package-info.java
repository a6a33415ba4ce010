/**
 * Turns what a group's agents report about each other into the operator's list of failed members.
 * {@code SuspicionAggregator} weighs the reports, {@code OpenFailureCases} keeps a record (a case) for each failed
 * member until it is back or gone, and {@code ProbeAssignments} has other members keep testing whether it can be
 * reached.
 *
 * <p>The <em>agent</em> is Fusebox's container in each pod. An <em>epoch</em> is one attempt of a group's pods, its
 * members, to run together.
 */
@NullMarked
package dev.fusebox.operator.health.suspicion;

import org.jspecify.annotations.NullMarked;
