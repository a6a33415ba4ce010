/** What is read from lines, statuses and metrics. */
@NullMarked
package dev.fusebox.harness.observe;

import org.jspecify.annotations.NullMarked;
