/** Counts the pod's work and reads its links from sysfs. The operator finds the job's pace and its suspects in that. */
@NullMarked
package dev.fusebox.agent.pace;

import org.jspecify.annotations.NullMarked;
