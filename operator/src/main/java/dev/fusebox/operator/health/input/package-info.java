/** The latest word of agents and of Kubernetes, from which each evaluation starts. */
@NullMarked
package dev.fusebox.operator.health.input;

import org.jspecify.annotations.NullMarked;
