/** Tests of what stands around the swarm. */
@NullMarked
package dev.fusebox.load.cluster;

import org.jspecify.annotations.NullMarked;
