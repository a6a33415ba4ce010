/**
 * Creates, updates and removes the FailureGroups of labelled workloads, on one thread of the leader.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together. The <em>supervisor</em>, {@code fusebox-run},
 * starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.workload.sync;

import org.jspecify.annotations.NullMarked;
