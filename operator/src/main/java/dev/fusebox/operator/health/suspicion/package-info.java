/**
 * Turns what the Fusebox agents in a group's pods report about each other into the operator's list of failed members.
 * {@code SuspicionAggregator} weighs the reports, {@code OpenFailureCases} keeps a record (a case) for each failed
 * member until it is back or gone, and {@code ProbeAssignments} has other members keep testing whether it can be
 * reached.
 */
@NullMarked
package dev.fusebox.operator.health.suspicion;

import org.jspecify.annotations.NullMarked;
