/**
 * The forecast for a ClusteredService, whose other members go on after a failure.
 */
@NullMarked
package dev.fusebox.operator.forecast.service;

import org.jspecify.annotations.NullMarked;
