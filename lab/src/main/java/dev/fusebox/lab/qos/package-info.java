/**
 * Measures the trade-off between speed and accuracy. Runs every detector on the same arrivals over a range of
 * thresholds, with the metrics of Chen, Toueg and Aguilera (On the quality of service of failure detectors, IEEE ToC
 * 2002, section 2). Conditions describe the sender and the link, and generate a trace or disturb a simulated group. The results
 * are written as charts and tables.
 */
@NullMarked
package dev.fusebox.lab.qos;

import org.jspecify.annotations.NullMarked;
