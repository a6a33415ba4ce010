/** Failure detectors. Each computes a suspicion level and leaves the verdict to the caller. */
@NullMarked
package dev.fusebox.core.detect;

import org.jspecify.annotations.NullMarked;
