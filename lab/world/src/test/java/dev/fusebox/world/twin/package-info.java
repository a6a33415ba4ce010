/** Runs each seed with and without Fusebox, and compares the two. */
@NullMarked
package dev.fusebox.world.twin;

import org.jspecify.annotations.NullMarked;
