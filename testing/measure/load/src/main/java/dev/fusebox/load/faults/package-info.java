/** Faults of the control plane, groups that fail meanwhile, and the progress that the operator must make afterwards. */
@NullMarked
package dev.fusebox.load.faults;

import org.jspecify.annotations.NullMarked;
