/**
 * {@code ./fusebox measure swarm}: the cost and the latency of real operators and a real API server, under thousands of
 * simulated agents in one process.
 */
@NullMarked
package dev.fusebox.load;

import org.jspecify.annotations.NullMarked;
