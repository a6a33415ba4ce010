/**
 * Simulated agents: the real stream to the operator, with its messages, pacing and reconnects, but without failure
 * detection. A group forms at once, and burns on demand.
 */
@NullMarked
package dev.fusebox.load.agents;

import org.jspecify.annotations.NullMarked;
