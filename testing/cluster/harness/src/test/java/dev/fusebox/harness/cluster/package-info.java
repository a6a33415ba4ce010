/** Words of commands. */
@NullMarked
package dev.fusebox.harness.cluster;

import org.jspecify.annotations.NullMarked;
