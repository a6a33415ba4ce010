/**
 * What the operator has read from Kubernetes, as plain values: pods, nodes, and each group's spec and type.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 * The <em>supervisor</em>, {@code fusebox-run}, starts and ends a pod's command.
 */
@NullMarked
package dev.fusebox.operator.facts;

import org.jspecify.annotations.NullMarked;
