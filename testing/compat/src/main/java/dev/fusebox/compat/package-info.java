/** {@code testing/compat/run} and {@code upgrade}: an earlier release beside this checkout, and before it. */
@NullMarked
package dev.fusebox.compat;

import org.jspecify.annotations.NullMarked;
