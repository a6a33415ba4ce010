/**
 * Groups by label: which pods form a workload, and which FailureGroup it needs. Pure; the package {@code sync} has the
 * thread and the requests.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 * The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.workload;

import org.jspecify.annotations.NullMarked;
