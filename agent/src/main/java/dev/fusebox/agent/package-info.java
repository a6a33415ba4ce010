/** The agent as a program: command line, wiring and shutdown. */
@NullMarked
package dev.fusebox.agent;

import org.jspecify.annotations.NullMarked;
