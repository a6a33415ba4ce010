/**
 * The forecast for a ModelReplica: when it leaves its Service, and whether it returns by itself.
 */
@NullMarked
package dev.fusebox.operator.forecast.replica;

import org.jspecify.annotations.NullMarked;
