/** Forecasts for jobs that differ from one labelled JobSet in a single fact. */
@NullMarked
package dev.fusebox.operator.forecast;

import org.jspecify.annotations.NullMarked;
