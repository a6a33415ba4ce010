/**
 * The forecast for a DistributedJob. A command is wrapped, or supervised, if it runs under {@code fusebox-run}, which
 * restarts it after a burn. Start at {@code JobForecaster}.
 */
@NullMarked
package dev.fusebox.operator.forecast.job;

import org.jspecify.annotations.NullMarked;
