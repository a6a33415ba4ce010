/** Tests of what is pure here. */
@NullMarked
package dev.fusebox.e2e.calm;

import org.jspecify.annotations.NullMarked;
