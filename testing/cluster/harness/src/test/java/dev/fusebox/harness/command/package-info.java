/** Tests of external commands. */
@NullMarked
package dev.fusebox.harness.command;

import org.jspecify.annotations.NullMarked;
