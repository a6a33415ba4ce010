/** Idle and active HTTP connections. */
@NullMarked
package dev.fusebox.agent.http;

import org.jspecify.annotations.NullMarked;
