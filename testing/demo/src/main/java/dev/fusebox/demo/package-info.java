/** The command {@code ./fusebox demo --web}. */
@NullMarked
package dev.fusebox.demo;

import org.jspecify.annotations.NullMarked;
