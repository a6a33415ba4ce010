/** Keeps the commands of two epochs apart. Start at {@code Fence}. */
@NullMarked
package dev.fusebox.operator.health.barrier;

import org.jspecify.annotations.NullMarked;
