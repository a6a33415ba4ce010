/** The event loop that makes all decisions, on one thread. It connects the watches, the agents and the reconciler. */
@NullMarked
package dev.fusebox.operator.hub;

import org.jspecify.annotations.NullMarked;
