/** Queues and writes Kubernetes Events. */
@NullMarked
package dev.fusebox.operator.kubernetes.events;

import org.jspecify.annotations.NullMarked;
