/**
 * Streams and probes between agents, over gRPC, on the loop's thread. This package has no protocol logic: {@code core}
 * decides by effects when to dial, drop, probe or retry, and gets the results as inputs.
 */
@NullMarked
package dev.fusebox.agent.peer;

import org.jspecify.annotations.NullMarked;
