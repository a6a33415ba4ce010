/** Replays a trace of arrivals through a detector, and prints the suspicion level at the requested times. */
@NullMarked
package dev.fusebox.lab.replay;

import org.jspecify.annotations.NullMarked;
