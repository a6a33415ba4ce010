/** The measurements of the load test, and their bounds. */
@NullMarked
package dev.fusebox.load.measure;

import org.jspecify.annotations.NullMarked;
