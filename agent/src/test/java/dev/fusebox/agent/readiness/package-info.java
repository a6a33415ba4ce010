/** When a pod is ready. */
@NullMarked
package dev.fusebox.agent.readiness;

import org.jspecify.annotations.NullMarked;
