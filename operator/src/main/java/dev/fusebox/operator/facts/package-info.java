/** What the operator has read from Kubernetes, as plain values: pods, nodes, and each group's spec and type. */
@NullMarked
package dev.fusebox.operator.facts;

import org.jspecify.annotations.NullMarked;
