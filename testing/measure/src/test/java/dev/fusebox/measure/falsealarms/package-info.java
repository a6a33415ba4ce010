/** Tests of the measurements' bounds and tables. */
@NullMarked
package dev.fusebox.measure.falsealarms;

import org.jspecify.annotations.NullMarked;
