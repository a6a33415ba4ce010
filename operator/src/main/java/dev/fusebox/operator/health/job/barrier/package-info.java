/**
 * Keeps a job's old processes from running beside its new ones, which could overwrite each other's checkpoints. The
 * <em>fence</em> computes until when a command of an ended epoch may still run, also in a pod that cannot be reached.
 * The <em>barrier</em> holds up the next epoch until then. Start at {@code Fence}; docs/develop/fence.md has the
 * argument.
 *
 * <p>An <em>epoch</em> is one attempt of a job's pods to run together. The <em>roster</em> lists its members, and a
 * <em>burn</em> is its end by a failure. A pod's <em>command</em> is the job's process in it, which the
 * <em>supervisor</em>, {@code fusebox-run}, starts once in each epoch, and kills. The <em>agent</em> is Fusebox's
 * container in the pod, and reports to the operator.
 */
@NullMarked
package dev.fusebox.operator.health.job.barrier;

import org.jspecify.annotations.NullMarked;
