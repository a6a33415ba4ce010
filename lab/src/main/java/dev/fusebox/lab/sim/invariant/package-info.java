/** The invariants of every run, one per class, all checked on the same stream of events. */
@NullMarked
package dev.fusebox.lab.sim.invariant;

import org.jspecify.annotations.NullMarked;
