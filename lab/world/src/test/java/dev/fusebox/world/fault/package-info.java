/** What can go wrong in the simulated cluster, one class for each kind. */
@NullMarked
package dev.fusebox.world.fault;

import org.jspecify.annotations.NullMarked;
