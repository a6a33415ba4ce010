/** Sums of incidents and time lost per namespace and per node, which outlive the groups. Pure. */
@NullMarked
package dev.fusebox.operator.history;

import org.jspecify.annotations.NullMarked;
