/** Samples the application's TCP connections once a second, for hang detection. The kernel is asked by {@code run/cmd/sensor}. */
@NullMarked
package dev.fusebox.agent.sensor;

import org.jspecify.annotations.NullMarked;
