/**
 * Keeps the latest information from the operator's two sources: the reports of the agents ({@code AgentStates}), and
 * the watches of pods, nodes and the nodes' Leases ({@code ClusterFacts}). Each evaluation of a group starts from this
 * state, so the order in which it arrived does not matter.
 *
 * <p>The <em>agent</em> is Fusebox's container in a pod, and watches the other pods (members) of its FailureGroups. An
 * <em>epoch</em> is one attempt of a group's pods to run together. The first failure ends it, which is a <em>burn</em>,
 * and each agent then notifies its application. A <em>supervisor</em> is a {@code fusebox-run} process, which starts
 * the job's command for each epoch, and ends it after a failure.
 */
@NullMarked
package dev.fusebox.operator.health.input;

import org.jspecify.annotations.NullMarked;
