/** {@code testing/compat/run} and {@code upgrade}: an earlier release beside this checkout, and before it. */
@NullMarked
package dev.fusebox.e2e.compat;

import org.jspecify.annotations.NullMarked;
