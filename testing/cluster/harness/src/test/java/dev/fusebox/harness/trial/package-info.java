/** Tests of a trial's output. */
@NullMarked
package dev.fusebox.harness.trial;

import org.jspecify.annotations.NullMarked;
