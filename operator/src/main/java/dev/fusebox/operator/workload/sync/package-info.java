/** Creates, updates and removes the FailureGroups of labelled workloads, on one thread of the leader. */
@NullMarked
package dev.fusebox.operator.workload.sync;

import org.jspecify.annotations.NullMarked;
