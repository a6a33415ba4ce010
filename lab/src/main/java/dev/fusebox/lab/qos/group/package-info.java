/**
 * Measures the quality of service of whole simulated groups: verdicts and burns, in the same metrics as a single
 * observer's suspicions.
 */
@NullMarked
package dev.fusebox.lab.qos.group;

import org.jspecify.annotations.NullMarked;
