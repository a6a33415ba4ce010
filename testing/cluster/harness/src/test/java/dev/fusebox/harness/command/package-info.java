/** Programs and their ends. */
@NullMarked
package dev.fusebox.harness.command;

import org.jspecify.annotations.NullMarked;
