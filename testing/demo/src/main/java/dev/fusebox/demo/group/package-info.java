/** A group without Kubernetes: agents as processes, a job in lockstep, the operator, and the faults. */
@NullMarked
package dev.fusebox.demo.group;

import org.jspecify.annotations.NullMarked;
