/** The means to observe a run: listeners receive every event and can read the ground truth, which members cannot. */
@NullMarked
package dev.fusebox.lab.sim.watch;

import org.jspecify.annotations.NullMarked;
