/** Tests of the layout of the simulated objects. */
@NullMarked
package dev.fusebox.load.cluster;

import org.jspecify.annotations.NullMarked;
