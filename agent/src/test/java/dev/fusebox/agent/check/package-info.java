/** Application checks against fake applications. */
@NullMarked
package dev.fusebox.agent.check;

import org.jspecify.annotations.NullMarked;
