/** Outputs for notices other than the application's event streams: standard output, the log and files. */
@NullMarked
package dev.fusebox.agent.notice;

import org.jspecify.annotations.NullMarked;
