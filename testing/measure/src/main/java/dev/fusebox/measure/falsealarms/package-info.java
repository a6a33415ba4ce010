/** {@code ./fusebox measure calm}: what healthy groups go through unharmed, measured on the real thing. */
@NullMarked
package dev.fusebox.measure.falsealarms;

import org.jspecify.annotations.NullMarked;
