/**
 * Queues and writes Kubernetes Events.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 */
@NullMarked
package dev.fusebox.operator.kubernetes.events;

import org.jspecify.annotations.NullMarked;
