/**
 * The model checker. Explores every interleaving of a small group that runs the real fuse classes, within bounds.
 * Searches for states that violate an invariant, and for runs in which a member is never notified.
 */
@NullMarked
package dev.fusebox.lab.check;

import org.jspecify.annotations.NullMarked;
