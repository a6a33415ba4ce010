/** Virtual time: the event queue, the hash over all events, and a separate random stream for each purpose. */
@NullMarked
package dev.fusebox.lab.sim.engine;

import org.jspecify.annotations.NullMarked;
