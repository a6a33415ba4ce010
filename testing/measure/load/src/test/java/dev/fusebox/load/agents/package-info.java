/** Tests of the swarm's agents. */
@NullMarked
package dev.fusebox.load.agents;

import org.jspecify.annotations.NullMarked;
