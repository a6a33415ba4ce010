/**
 * Real operators and a real API server, with simulated agents in one process. {@code ./fusebox measure swarm} measures
 * cost and latency under thousands of agents, and {@code ./fusebox measure control-plane} progress after faults.
 */
@NullMarked
package dev.fusebox.load;

import org.jspecify.annotations.NullMarked;
