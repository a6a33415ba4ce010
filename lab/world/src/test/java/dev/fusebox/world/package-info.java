/** Tests of agents and operators together: random seeds, crash points, and scenarios. */
@NullMarked
package dev.fusebox.world;

import org.jspecify.annotations.NullMarked;
