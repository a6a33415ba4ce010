/** Text input and output shared by the lab's commands: numbered lines, input errors and number formatting. */
@NullMarked
package dev.fusebox.lab.text;

import org.jspecify.annotations.NullMarked;
