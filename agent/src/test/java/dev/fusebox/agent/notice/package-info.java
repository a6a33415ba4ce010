/** Outputs for notices other than the application's event streams. */
@NullMarked
package dev.fusebox.agent.notice;

import org.jspecify.annotations.NullMarked;
