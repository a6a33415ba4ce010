@NullMarked
package dev.fusebox.measure.soak;

import org.jspecify.annotations.NullMarked;
