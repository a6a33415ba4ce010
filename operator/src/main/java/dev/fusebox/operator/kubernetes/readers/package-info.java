/**
 * Converts Kubernetes objects into plain values. Pure.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together. The <em>supervisor</em>, {@code fusebox-run},
 * starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.kubernetes.readers;

import org.jspecify.annotations.NullMarked;
