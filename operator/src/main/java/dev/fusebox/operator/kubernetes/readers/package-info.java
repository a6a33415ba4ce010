/** Converts Kubernetes objects into plain values. Pure. */
@NullMarked
package dev.fusebox.operator.kubernetes.readers;

import org.jspecify.annotations.NullMarked;
