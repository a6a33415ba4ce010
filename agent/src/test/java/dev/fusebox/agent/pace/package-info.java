/** The counts of work, and the links in a stand-in for sysfs. */
@NullMarked
package dev.fusebox.agent.pace;

import org.jspecify.annotations.NullMarked;
