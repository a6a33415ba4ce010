/** Which requests the health endpoint accepts and refuses. */
@NullMarked
package dev.fusebox.agent.health;

import org.jspecify.annotations.NullMarked;
