/** Tests of the readers of logs, statuses and metrics. */
@NullMarked
package dev.fusebox.harness.observe;

import org.jspecify.annotations.NullMarked;
