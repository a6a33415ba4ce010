/** The answer to the pod's readiness probe, and the operator's rules for it. */
@NullMarked
package dev.fusebox.agent.readiness;

import org.jspecify.annotations.NullMarked;
