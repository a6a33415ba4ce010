/** Messages survive a round trip, and malformed ones are rejected. */
@NullMarked
package dev.fusebox.agent.wire;

import org.jspecify.annotations.NullMarked;
