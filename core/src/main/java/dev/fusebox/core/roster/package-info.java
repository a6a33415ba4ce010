/** The members and settings of a group, as the operator sends them. Read by the other packages. */
@NullMarked
package dev.fusebox.core.roster;

import org.jspecify.annotations.NullMarked;
