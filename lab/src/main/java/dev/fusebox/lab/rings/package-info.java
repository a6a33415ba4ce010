/** Statistics of the watch graph that the rings produce for a group of a given size. */
@NullMarked
package dev.fusebox.lab.rings;

import org.jspecify.annotations.NullMarked;
