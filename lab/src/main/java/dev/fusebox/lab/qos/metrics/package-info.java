/**
 * The metrics of Chen, Toueg and Aguilera (On the quality of service of failure detectors, IEEE ToC 2002, section 2),
 * and figures built from them. They describe one observer's suspicions at the pair level, a member's verdicts at the
 * verdict level, and a group's notifications at the fuse level.
 */
@NullMarked
package dev.fusebox.lab.qos.metrics;

import org.jspecify.annotations.NullMarked;
