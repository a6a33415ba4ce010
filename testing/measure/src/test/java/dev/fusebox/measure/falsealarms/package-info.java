/** Tests of what is pure here. */
@NullMarked
package dev.fusebox.measure.falsealarms;

import org.jspecify.annotations.NullMarked;
