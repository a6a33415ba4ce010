/**
 * A small HTTP/1.1 server on the loop's thread. It detects a closed connection at once, even an idle one; the JDK's
 * server would notice only at its next write.
 */
@NullMarked
package dev.fusebox.agent.http;

import org.jspecify.annotations.NullMarked;
