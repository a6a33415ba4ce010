/** Which pods a group selects. */
@NullMarked
package dev.fusebox.operator.facts;

import org.jspecify.annotations.NullMarked;
