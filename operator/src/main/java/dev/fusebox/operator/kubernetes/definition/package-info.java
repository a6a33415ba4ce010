/** What the installed CustomResourceDefinition lacks: a replica's start waits for it, and a leader leaves it out. */
@NullMarked
package dev.fusebox.operator.kubernetes.definition;

import org.jspecify.annotations.NullMarked;
