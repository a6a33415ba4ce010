/**
 * Converts between the wire format and the types of {@code core}. Incoming messages are validated here, field by field,
 * before other code sees them. A malformed message becomes an empty result, never an exception.
 */
@NullMarked
package dev.fusebox.agent.wire;

import org.jspecify.annotations.NullMarked;
