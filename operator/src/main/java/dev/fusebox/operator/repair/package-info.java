/**
 * Plans repairs, which are actions on a failed member's pod or node, such as an eviction or a taint. Several times a
 * second, the planner reviews the groups, asks the package {@code rules} which actions are allowed, and proposes one at
 * a time to the worker that sends the requests. The package does no I/O. Start at {@code RepairPlanner}.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and the first failure ends (<em>burns</em>)
 * it. An <em>incident</em> is the status's record of that failure, and a <em>case</em> the record of one failed member.
 * The <em>agent</em> is Fusebox's container in each pod. The <em>supervisor</em>, {@code fusebox-run}, starts and ends
 * a job's command.
 */
@NullMarked
package dev.fusebox.operator.repair;

import org.jspecify.annotations.NullMarked;
