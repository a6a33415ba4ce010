/** Tests of fault kinds and targets. */
@NullMarked
package dev.fusebox.harness.cluster;

import org.jspecify.annotations.NullMarked;
