/**
 * Plans repairs, which are actions on a failed member's pod or node, such as an eviction or a taint. Several times a
 * second, the planner reviews the groups, asks the package {@code rules} which actions are allowed, and proposes one at
 * a time to the worker that sends the requests. The package does no I/O. Start at {@code RepairPlanner}.
 */
@NullMarked
package dev.fusebox.operator.repair;

import org.jspecify.annotations.NullMarked;
