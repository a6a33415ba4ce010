/**
 * What the installed CustomResourceDefinition lacks: a replica's start waits for it, and a leader leaves it out.
 *
 * <p>An <em>epoch</em> is one attempt of a group's pods to run together, and a <em>burn</em> is its end by a failure.
 */
@NullMarked
package dev.fusebox.operator.kubernetes.definition;

import org.jspecify.annotations.NullMarked;
