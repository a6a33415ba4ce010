/** The simulated network: links that lose, delay, duplicate, reorder or stall messages, and their active faults. */
@NullMarked
package dev.fusebox.lab.sim.network;

import org.jspecify.annotations.NullMarked;
