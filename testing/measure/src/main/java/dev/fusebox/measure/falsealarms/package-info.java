/** {@code ./fusebox measure calm}: counts false alarms in healthy groups, on busy nodes and during slow starts. */
@NullMarked
package dev.fusebox.measure.falsealarms;

import org.jspecify.annotations.NullMarked;
