/** Reads votes and vouches as text, and prints the verdicts that the real protocol classes derive from them. */
@NullMarked
package dev.fusebox.lab.cut;

import org.jspecify.annotations.NullMarked;
