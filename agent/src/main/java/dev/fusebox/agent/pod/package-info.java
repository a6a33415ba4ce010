/** Plain data for what the pod's owner allows or asks the agent to do: in-place restarts and application checks. */
@NullMarked
package dev.fusebox.agent.pod;

import org.jspecify.annotations.NullMarked;
