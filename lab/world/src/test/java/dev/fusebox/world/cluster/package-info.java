/** A simulated cluster: real agents and operators, hand-written kubelets and controllers, and a referee. */
@NullMarked
package dev.fusebox.world.cluster;

import org.jspecify.annotations.NullMarked;
