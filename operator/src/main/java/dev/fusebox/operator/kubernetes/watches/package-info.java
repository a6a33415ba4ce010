/** The watches of pods, nodes and Leases, their caches, and the rights that they lack. */
@NullMarked
package dev.fusebox.operator.kubernetes.watches;

import org.jspecify.annotations.NullMarked;
