/**
 * The fuse of a group epoch, and the table of all fuses of one member. A fuse forms, is intact, and burns at most once.
 */
@NullMarked
package dev.fusebox.core.fuse;

import org.jspecify.annotations.NullMarked;
