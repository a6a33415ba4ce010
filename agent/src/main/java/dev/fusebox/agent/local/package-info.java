/** The local API for the application: groups, events, the lifeline, leave and signal. */
@NullMarked
package dev.fusebox.agent.local;

import org.jspecify.annotations.NullMarked;
