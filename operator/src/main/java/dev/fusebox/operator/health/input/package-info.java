/**
 * Keeps the latest information from the operator's two sources: the reports of the Fusebox agent in each pod
 * ({@code AgentStates}), and the watches of pods, nodes and the nodes' Leases ({@code ClusterFacts}). Each evaluation
 * of a group starts from this state, so the order in which it arrived does not matter.
 */
@NullMarked
package dev.fusebox.operator.health.input;

import org.jspecify.annotations.NullMarked;
