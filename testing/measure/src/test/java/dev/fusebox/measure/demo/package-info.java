/** Plan, table and raw samples. */
@NullMarked
package dev.fusebox.measure.demo;

import org.jspecify.annotations.NullMarked;
