/**
 * Finds out whether a job has become slower than it was, and which pod may be the cause. Pure.
 *
 * <p>A job's <em>pace</em> is the time that one unit of its work takes, so a higher value is slower. It is measured in
 * <em>blocks</em> of about five minutes. A <em>slowdown</em> is a time in which the job is slower than its <em>usual</em>
 * pace, and a <em>suspect</em> is a pod that may cause it. Timing only names a suspect. Only a fact about its node can
 * make a pod leave, and the recovery table decides that.
 */
@NullMarked
package dev.fusebox.operator.health.job.pace;

import org.jspecify.annotations.NullMarked;
