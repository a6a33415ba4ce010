/** The reconciler, which writes the status. The packages below have the other adapters to Kubernetes. */
@NullMarked
package dev.fusebox.operator.kubernetes;

import org.jspecify.annotations.NullMarked;
