/**
 * The forecast for a DistributedJob. Start at {@code JobForecaster}.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure. A
 * command is <em>wrapped</em>, or supervised, if it runs under the <em>supervisor</em>, {@code fusebox-run}, which
 * restarts it after a burn.
 */
@NullMarked
package dev.fusebox.operator.forecast.job;

import org.jspecify.annotations.NullMarked;
