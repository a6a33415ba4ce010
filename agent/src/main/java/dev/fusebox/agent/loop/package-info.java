/**
 * The single thread that runs a member: inputs go in with a timestamp, and effects are executed in order. The thread is
 * the transport's own event loop, so that a heartbeat needs no hand-off between threads.
 */
@NullMarked
package dev.fusebox.agent.loop;

import org.jspecify.annotations.NullMarked;
