/** {@code testing/compat/run} and {@code testing/compat/upgrade}: upgrades from an earlier release to this checkout. */
@NullMarked
package dev.fusebox.compat;

import org.jspecify.annotations.NullMarked;
