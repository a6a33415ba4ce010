/**
 * Groups by label: which pods form a workload, and which FailureGroup it needs. Pure; the package {@code sync} has the
 * thread and the requests.
 */
@NullMarked
package dev.fusebox.operator.workload;

import org.jspecify.annotations.NullMarked;
