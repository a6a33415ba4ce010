/** The options and the cluster set-up that the measurements share. */
@NullMarked
package dev.fusebox.measure.setup;

import org.jspecify.annotations.NullMarked;
