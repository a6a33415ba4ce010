/** What a trial says of itself. */
@NullMarked
package dev.fusebox.harness.trial;

import org.jspecify.annotations.NullMarked;
