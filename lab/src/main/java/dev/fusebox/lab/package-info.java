/** The lab's command line: one subcommand per tool, each in its own package. */
@NullMarked
package dev.fusebox.lab;

import org.jspecify.annotations.NullMarked;
