/** Accepts TLS and plain text on one gRPC port, for the agent and the operator. Uses internal classes of gRPC. */
@NullMarked
package dev.fusebox.identity.transport;

import org.jspecify.annotations.NullMarked;
